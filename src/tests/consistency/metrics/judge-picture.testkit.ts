/** Draws the tracks on the strip's axis, as the Metrics view does, and checks the display list. */
import type { Account } from '../../../analysis/account/account.ts';
import { readMoment } from '../../../analysis/metrics/moment.ts';
import { buildTracks } from '../../../analysis/metrics/tracks.ts';
import { timeAxis } from '../../../app/sandbox/strip/axis.ts';
import { layOutRow, listLanes } from '../../../app/sandbox/strip/lanes.ts';
import { placeMarks, xOf } from '../../../app/sandbox/strip/layout.ts';
import { entryLabel } from '../../../app/sandbox/strip/strip-text.ts';
import { requestsOf } from '../../../app/sandbox/strip/widen-writes.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { minTracksHeightPx } from '../../../graphics/scene/metrics/layout.ts';
import { renderTracks } from '../../../graphics/scene/metrics/tracks-picture.ts';
import {
  findIllegibleTexts,
  sceneItems,
  testViewport,
} from '../../../graphics/scene/texts.testkit.ts';
import { canvasFonts } from '../../../graphics/scene/theme/fonts.ts';
import { check, type Evidence, type Verdict } from './verdict.testkit.ts';

const LAPTOP = { widthPx: 1_166, heightPx: 560, axis: { leftPx: 56, widthPx: 840 } };
const PHONE = { widthPx: 393, heightPx: 330, axis: { leftPx: 56, widthPx: 325 } };

const measure = (text: string) => estimateTextWidth(text, canvasFonts.caption.font);

export function tracksOn(account: Account, { widthPx } = LAPTOP.axis) {
  const { axis: scale, spans } = timeAxis([account], account.untilUs, widthPx);
  const pixelOf = (us: number): number => Math.round(scale(us) * widthPx);
  const widened = requestsOf(spans);
  return { scale, widened, pixelOf, tracks: buildTracks(account, account.untilUs, pixelOf) };
}

function draw(account: Account, { axis, widthPx, heightPx }: typeof LAPTOP) {
  const { scale, widened, tracks } = tracksOn(account, axis);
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
  const render = renderTracks(
    { tracks, axis: { ...axis, scale, widened }, marks },
    testViewport(size),
  );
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

/** Each widened request must be a real one, and the strip and the tracks must fill its span. */
export function* judgeWidened({ account, writes }: Evidence): Iterable<Verdict> {
  const { widthPx } = LAPTOP.axis;
  const space = {
    ...timeAxis([account], account.untilUs, widthPx),
    widthPx,
    isNarrow: false,
    measure,
  };
  const rows = listLanes([account], null, space.spans).map((lane) =>
    layOutRow(space, lane, account.untilUs),
  );
  const items = sceneItems(draw(account, LAPTOP).scene);
  const requests = requestsOf(space.spans);
  for (const request of requests) {
    const { fromUs, toUs, isOpen, isRead, waitUs, names } = request;
    const name = `${names[0]} from ${fromUs} to ${toUs}`;
    if (isOpen)
      yield check(
        'widened wait',
        toUs === account.untilUs && [...writes.openTimes(), ...writes.statementTimes()].length > 0,
        name,
      );
    else if (isRead)
      yield check('widened read', [...writes.answerTimes.values()].includes(toUs), name);
    else {
      const isReal = writes.ended.some(
        ({ outcome, beganUs, endUs }) =>
          outcome === 'committed' && endUs === toUs && endUs - beganUs === waitUs,
      );
      yield check('widened write', isReal, name);
    }
    const x = (xOf(space, fromUs) + xOf(space, toUs)) / 2;
    const isEmpty = rows.some((row) => {
      const kinds = row.flatMap(({ kind, left, right }) => (left <= x && x <= right ? kind : []));
      return kinds.length > 0 && kinds.every((kind) => kind === 'normal');
    });
    yield check('widened rows', !isEmpty || xOf(space, fromUs) === xOf(space, toUs), name);
  }
  const commits = requests.filter(({ isOpen, isRead, isHeld }) => !isOpen && !isRead && !isHeld);
  const ends = items.filter(({ id }) => /widened \d+ end$/.test(id));
  yield check(
    'widened dots',
    ends.length === commits.length,
    `${ends.length} for ${commits.length} commits`,
  );
}
