/** Makes space in an instance's card for the page of the followed row. */
import { bottom, clamp, rect, right } from '../../drawing/geometry.ts';
import type { InstancePlace } from './types.ts';

const NOTE_PX = 20;
const MIN_PAGE = { w: 46, h: 18 };
/** A narrower text column has its labels under the page, instead of beside it. */
const SIDE_BY_SIDE_PX = 120;
const MIN_NAME_PX = 48;

/** In a card that is both low and narrow, the page takes the line of a routine note. */
function overNote(place: InstancePlace): InstancePlace {
  const { note } = place;
  if (!note || note.w < MIN_PAGE.w) return place;
  return { ...place, value: { page: { ...note, w: Math.min(note.w, 64) }, text: null } };
}

/** A low card has the page at the end of its name's line. */
function besideName(place: InstancePlace): InstancePlace {
  const { name, box, note } = place;
  const [w, h] = [Math.min(60, name.w - MIN_NAME_PX - 4), Math.min(note ? 18 : 22, box.h - 4)];
  if (w < MIN_PAGE.w || h < MIN_PAGE.h) return overNote(place);
  const page = rect(right(name) - w, name.y + (name.h - h) / 2, w, h);
  return { ...place, name: { ...name, w: name.w - w - 4 }, value: { page, text: null } };
}

/** On a phone, the writer's count is under its name, and gives its left half to the page. */
function besideCount(place: InstancePlace): InstancePlace {
  const { box, name } = place;
  const [top, w] = [bottom(name), Math.min(80, Math.floor(box.w / 2) - 5)];
  const page = rect(box.x + 5, top + 2, w, clamp(bottom(box) - top - 48, MIN_PAGE.h, 34));
  const text = rect(page.x, bottom(page) + 2, w + 2, Math.min(30, bottom(box) - bottom(page) - 4));
  const count = rect(right(page) + 2, top, right(box) - right(page) - 4, bottom(box) - top - 4);
  return { ...place, count, value: { page, text } };
}

/** The note moves to the bottom of the card, so that the page stands under the name. */
export function withValuePage(place: InstancePlace): InstancePlace {
  const { box, name, note, count, isOpen } = place;
  if (isOpen) return place;
  if (count && count.y > name.y + name.h / 2 && !note) return besideCount(place);
  const top = bottom(name) + 1;
  const spacePx = bottom(box) - NOTE_PX - 2 - top;
  if (!note || spacePx < MIN_PAGE.h || note.w < MIN_PAGE.w) return besideName(place);
  const isWide = note.w >= SIDE_BY_SIDE_PX;
  const w = isWide ? clamp(Math.round(note.w * 0.36), 52, 80) : Math.min(note.w, 80);
  const h = isWide ? Math.min(spacePx, 56) : clamp(spacePx - 32, MIN_PAGE.h, 30);
  const page = rect(note.x, top + (isWide ? Math.floor((spacePx - h) / 2) : 0), w, h);
  const text = isWide
    ? rect(right(page) + 7, page.y, right(note) - right(page) - 5, h)
    : rect(note.x, bottom(page) + 2, note.w, spacePx - h - 2);
  const noteY = (isWide ? bottom(page) : top + Math.min(spacePx, h + 32)) + 2;
  const pages = h < 20 ? null : rect(note.x, page.y, note.w, Math.min(32, h));
  return { ...place, note: { ...note, y: noteY }, pages, value: { page, text } };
}
