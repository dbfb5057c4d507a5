/** Draws the tracks on the strip's axis, as the Metrics view does, and checks the display list. */
import type { Account } from '../../../analysis/account/account.ts';
import { readMoment } from '../../../analysis/tracks/moment.ts';
import { buildTracks } from '../../../analysis/tracks/tracks.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import {
  findIllegibleTexts,
  sceneItems,
  testViewport,
} from '../../../graphics/scene/texts.testkit.ts';
import { canvasFonts } from '../../../graphics/scene/theme/fonts.ts';
import { minTracksHeightPx } from '../../../graphics/scene/tracks/layout.ts';
import { renderTracks } from '../../../graphics/scene/tracks/tracks-picture.ts';
import { timeAxis } from '../../sandbox/strip/axis.ts';
import { placeMarks } from '../../sandbox/strip/layout.ts';
import { entryLabel } from '../../sandbox/strip/strip-text.ts';
import { check, type Verdict } from './verdict.testkit.ts';

const LAPTOP = { widthPx: 1_166, heightPx: 560, axis: { leftPx: 56, widthPx: 840 } };
const PHONE = { widthPx: 393, heightPx: 330, axis: { leftPx: 56, widthPx: 325 } };

export function tracksOn(account: Account, { widthPx } = LAPTOP.axis) {
  const scale = timeAxis([account], account.untilUs, widthPx);
  const pixelOf = (us: number): number => Math.round(scale(us) * widthPx);
  return { scale, pixelOf, tracks: buildTracks(account, account.untilUs, pixelOf) };
}

function draw(account: Account, { axis, widthPx, heightPx }: typeof LAPTOP) {
  const { scale, tracks } = tracksOn(account, axis);
  const measure = (text: string) => estimateTextWidth(text, canvasFonts.caption.font);
  const space = { axis: scale, widthPx: axis.widthPx, isNarrow: false, measure };
  const marks = placeMarks(space, account.entries).map(({ left, right, text, entries }) => ({
    left: left / axis.widthPx,
    right: right / axis.widthPx,
    text,
    label: entries.map(entryLabel).join(', '),
    isAbsent: false,
    timesUs: entries.map(({ at }) => at.timeUs),
  }));
  // The view scrolls if its lanes need more room.
  const size = { widthPx, heightPx: Math.max(heightPx, minTracksHeightPx(tracks.lanes.length)) };
  const render = renderTracks({ tracks, axis: { ...axis, scale }, marks }, testViewport(size));
  return render({ moment: readMoment(account, account.untilUs), hasLine: true, selected: null });
}

export function* judgePictures(account: Account): Iterable<Verdict> {
  for (const size of [LAPTOP, PHONE]) {
    const { scene } = draw(account, size);
    const checkNone = (kind: string, faults: readonly string[]): Verdict =>
      check(kind, faults.length === 0, `at ${size.widthPx} px, ${faults.join('; ')}`);
    const broken = sceneItems(scene).filter((item) =>
      Object.values(item)
        .flat()
        .some((each) => typeof each === 'number' && !Number.isFinite(each)),
    );
    yield checkNone(
      'picture numbers',
      broken.map(({ id }) => id),
    );
    const repeated = [scene.ground, scene.actors, scene.front].flatMap((layer) =>
      layer.map(({ id }) => id).filter((id, k, ids) => ids.indexOf(id) < k),
    );
    yield checkNone('picture ids', repeated);
    const overlapping = findIllegibleTexts(scene).filter((texts) => texts.includes(' | '));
    yield checkNone('picture labels', overlapping);
  }
}
