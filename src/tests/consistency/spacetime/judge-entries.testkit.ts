/** Draws each entry of a run as Space-time does, and has the engine's events judge the marks. */

import { recapRun } from '../../../analysis/spacetime/excerpt/recap.ts';
import { recordExcerpt } from '../../../analysis/spacetime/excerpt/record-excerpt.ts';
import type { Replay } from '../../../analysis/spacetime/excerpt/scope.ts';
import { findExcerptEnd } from '../../../analysis/spacetime/excerpt/subject.ts';
import { MessageHistory } from '../../../analysis/spacetime/messages/message-history.ts';
import { WriteIndex } from '../../../analysis/writes/write-index.ts';
import { renderSpacetimeDiagram } from '../../../graphics/scene/spacetime/diagram.ts';
import { spacetimeOptions } from '../../../graphics/scene/spacetime/options.testkit.ts';
import { testViewport, VIEWPORT_SIZES } from '../../../graphics/scene/texts.testkit.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { PlayedRun } from '../metrics/played-run.testkit.ts';
import { check, type Verdict } from '../metrics/verdict.testkit.ts';
import {
  judgeClient,
  judgeCopies,
  judgeDisks,
  judgePicture,
  judgeStop,
  judgeWrite,
} from './judge.testkit.ts';
import { judgeLanes, judgeRead } from './judge-read.testkit.ts';

function finish<T>(work: Replay<T>): T {
  for (let step = work.next(); ; step = work.next()) if (step.done) return step.value;
}

/** Yields what a click on each entry shows. */
function* clickEntries({ source, accountNow, accountAt, worldAt, ownWritesAt }: PlayedRun) {
  const whole = accountNow();
  for (const listed of whole.entries) {
    const toUs = finish(findExcerptEnd({ source, account: whole, entry: listed }));
    const account = accountAt(toUs);
    const entry = account.entries.find(({ key }) => key === listed.key);
    if (!entry) throw new Error(`“${listed.title}” is not listed at the end of its span.`);
    const excerpt = finish(
      recordExcerpt({ source, account, entry, toUs }, ownWritesAt(toUs), null),
    );
    const world = worldAt(toUs);
    const view = buildClusterView(world);
    const options = spacetimeOptions({ excerpt, nowUs: toUs, group: excerpt.group });
    const [wide, narrow] = [VIEWPORT_SIZES[0], VIEWPORT_SIZES[2]].map((size) =>
      renderSpacetimeDiagram(view, excerpt.history, options, testViewport(size)),
    );
    const recap = recapRun(whole, undefined, new WriteIndex(), world, view);
    yield { entry, recap, world, excerpt, wide: wide!, narrow: narrow! };
  }
}

const MAX_MESSAGES = 120;

export function* judgeEntries(played: PlayedRun): Iterable<Verdict> {
  for (const { entry, recap, world, excerpt, wide, narrow } of clickEntries(played)) {
    const events = played.events.filter(({ timeUs }) => timeUs <= excerpt.toUs);
    const history = new MessageHistory();
    for (const event of events.slice(-1_500)) history.read(event);
    const options = { ...wide.layout.options, excerpt: undefined };
    const latest = renderSpacetimeDiagram(wide.layout.view, history, options, testViewport());
    const { length } = excerpt.history.messages;
    for (const { kind, falsehood } of [
      check('entry', length <= MAX_MESSAGES, `${length} messages`),
      ...[wide, narrow, latest].flatMap((each) => [...judgePicture(each, events)]),
      ...[wide, latest].flatMap((each) => [...judgeWrite(each, events)]),
      check('headline', excerpt.headline.startsWith(entry.title), excerpt.headline),
      ...[wide, narrow].flatMap((each) => [...judgeLanes(each, entry)]),
      ...judgeRead(
        wide,
        events.filter(({ timeUs }) => timeUs >= entry.at.timeUs),
      ),
      ...judgeDisks(excerpt, events, world),
      ...judgeCopies(excerpt, events),
      ...judgeClient(excerpt, events),
      ...judgeStop(recap.claim, events),
    ])
      yield { kind, falsehood: falsehood && `${falsehood} (in “${excerpt.title}”)` };
  }
}
