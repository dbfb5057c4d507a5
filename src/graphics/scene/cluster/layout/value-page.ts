/** Divides an instance's card between the followed row's page, its labels, the count and the note. */
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import type { ClusterShape, InstancePlace } from './types.ts';

const LINE_PX = 16;
const MIN_PAGE = { w: 46, h: 16 };
const MAX_PAGE = { w: 104, h: 66 };
/** The width that the labels need beside the page. With less, they stand under it. */
const SIDE_TEXT_PX = 76;
const MIN_NAME_PX = 48;
const ALIAS_PX = 13;
/** A lower card has its alias on the title's line. */
const MIN_ALIASED_CARD_PX = 76;

/** In a card that is both low and narrow, the page takes the line of a routine note. */
function overNote(place: InstancePlace): InstancePlace {
  const { note, box } = place;
  if (!note || note.w < MIN_PAGE.w) return place;
  const page = rect(note.x, note.y, Math.min(note.w, 72), bottom(box) - note.y - 3);
  return { ...place, value: { page, text: null } };
}

/** A low card has the page at the end of its name's line. */
function besideName(place: InstancePlace): InstancePlace {
  const { name, box, note } = place;
  const [w, h] = [Math.min(60, name.w - MIN_NAME_PX - 4), Math.min(note ? 18 : 22, box.h - 4)];
  if (w < MIN_PAGE.w || h < MIN_PAGE.h) return overNote(place);
  const page = rect(right(name) - w, name.y + (name.h - h) / 2, w, h);
  return { ...place, name: { ...name, w: name.w - w - 4 }, value: { page, text: null } };
}

/** In the smallest card, the icons and the count give way to a page that is the subject. */
function overControls(place: InstancePlace): InstancePlace {
  const { box, name } = place;
  const w = Math.min(56, box.w - 28);
  const page = rect(right(box) - w - 3, box.y + 2, w, box.h - 4);
  const removed = { power: null, magnifier: null, count: null, note: null };
  return {
    ...place,
    ...removed,
    name: { ...name, w: page.x - name.x },
    value: { page, text: null },
  };
}

/** On a phone, the page and the hexagon stand under the name, and the count's words under both. */
function besideCount(place: InstancePlace): InstancePlace {
  const { box, name } = place;
  const top = bottom(name) - 2;
  const h = Math.min(Math.round(box.w * 0.38), bottom(box) - top - LINE_PX - 1);
  const page = rect(name.x, top, Math.min(MAX_PAGE.w, Math.round(box.w * 0.52)), h);
  const count = rect(right(page) + 3, top, right(box) - right(page) - 7, h);
  const countLine = rect(box.x + 2, bottom(page) + 1, box.w - 4, LINE_PX - 2);
  const text = rect(name.x, bottom(countLine), box.w - 11, bottom(box) - bottom(countLine) - 3);
  const note = text.h < LINE_PX ? null : { ...text, y: bottom(text) - LINE_PX, h: LINE_PX };
  return { ...place, count, countLine, note, value: { page, text } };
}

/** The page stands under the name, and the note moves to the bottom of the card. */
function underName(place: InstancePlace): InstancePlace {
  const { box, name, note } = place;
  const pad = box.h < 100 ? -2 : 4;
  const [top, noteY] = [
    bottom(name) + pad,
    bottom(box) - LINE_PX - clamp(Math.floor((box.h - 50) / 12), 1, 7),
  ];
  if (!note || noteY - top < MIN_PAGE.h || note.w < MIN_PAGE.w) return besideName(place);
  const h = clamp(noteY - top - 3, MIN_PAGE.h, MAX_PAGE.h);
  // A replica keeps space beside its page for the record that it has received.
  const maxW = place.count ? MAX_PAGE.w : Math.min(MAX_PAGE.w, box.w * 0.52);
  const page = rect(note.x, top, Math.min(note.w - 3, clamp(h * 1.8, 64, maxW)), h);
  const sidePx = right(note) - right(page) - 8;
  const text =
    sidePx >= SIDE_TEXT_PX
      ? rect(right(page) + 8, top, sidePx, h)
      : rect(note.x, bottom(page) + 1, note.w, noteY + LINE_PX - bottom(page) - 1);
  const pages = h < 20 ? null : rect(note.x, top, note.w, Math.min(32, h));
  // In a low card, the page would touch a large name.
  const namePx = pad < 0 ? Math.min(place.namePx, 16) : place.namePx;
  return { ...place, namePx, note: { ...note, y: noteY }, pages, value: { page, text } };
}

/** Gives the space of an absent count to the note. The name and the icons stay where they are. */
function withoutCount(place: InstancePlace): InstancePlace {
  const { box, name, count } = place;
  if (!count || box.h < 40) return place;
  return { ...place, note: rect(name.x, bottom(name) - 1, right(box) - name.x - 4, LINE_PX) };
}

function placeContents(bare: InstancePlace, shape: ClusterShape): InstancePlace {
  const place = shape.hasCount ? bare : withoutCount(bare);
  if (!shape.hasValues) return place;
  const { id, name, note, count } = place;
  if (count && count.y > name.y + name.h / 2 && !note) return besideCount(place);
  const paged = underName(place);
  return paged.value || !shape.pageSubjects.includes(id) ? paged : overControls(place);
}

/** Gives the name a second line, and moves down what stands under it. */
function withTallName(place: InstancePlace): InstancePlace {
  const { name, note, count, pages } = place;
  const lower = (box: Rect): Rect => ({ ...box, y: box.y + ALIAS_PX, h: box.h - ALIAS_PX });
  const line = note && { ...note, y: note.y + ALIAS_PX };
  return {
    ...place,
    name: { ...name, h: name.h + ALIAS_PX },
    note: line,
    count: count && count.x < right(name) ? lower(count) : count,
    pages: pages && line && pages.y < bottom(line) ? lower(pages) : pages,
  };
}

export function withContents(bare: InstancePlace, shape: ClusterShape): InstancePlace {
  if (bare.isOpen) return bare;
  const { id, box, name } = bare;
  if (box.h < MIN_ALIASED_CARD_PX || !shape.aliasedIds?.includes(id))
    return placeContents(bare, shape);
  const place = placeContents(withTallName(bare), shape);
  const titled = { ...place, name: { ...place.name, h: name.h } };
  const line = (w: number): Rect => rect(name.x, bottom(name) - 4, w, 14);
  if (!place.countLine || !place.value)
    return { ...titled, alias: line(Math.max(name.w, place.note?.w ?? 0)) };
  // On a phone, only the page gives way, because a smaller hexagon would lose its number.
  return { ...titled, count: placeContents(bare, shape).count, alias: line(place.value.page.w) };
}

const MIN_SLOT = { w: 34, h: 16 };
const RECORD_PX = 20;
/** The height of the label under the record. */
const LABEL_PX = 15;

/** Returns the space for a replica's record to the right of the page, or null if the card is too small. */
export function recordSlot({ box, value, count }: InstancePlace): Rect | null {
  if (!value?.text || count) return null;
  const { page, text } = value;
  const isBeside = text.x > page.x;
  const [x, end] = isBeside ? [text.x, right(box) - 6] : [right(page) + 4, right(box) - 3];
  const maxY = bottom(page) - (isBeside ? LABEL_PX : 0);
  const h = Math.min(RECORD_PX, maxY - page.y);
  if (end - x < MIN_SLOT.w || h < MIN_SLOT.h) return null;
  return rect(x, Math.min(center(page).y - h / 2, maxY - h), end - x, h);
}
