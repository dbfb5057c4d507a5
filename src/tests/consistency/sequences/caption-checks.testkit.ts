/** Checks what a caption claims against the view, and what it predicts against a separate simulation. */
import { createTimeline } from '../../../scenario/open.ts';
import type { AuroraNote, NoteType } from '../../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { comparePositions, seconds } from '../../../sim/engine/time.ts';
import type { Screen } from './driver.testkit.ts';

/** Longer than any restart, retry or round of gossip. */
const PREDICTION_US = seconds(1.5);

/** At five reads per second, even one of three replicas gets a read within this time. */
const ANSWER_US = seconds(10);

/** True if the run emits such a note in time, provided that the user does nothing more. */
function willEmit(
  { run, position }: Screen,
  spanUs: number,
  test: (note: AuroraNote) => boolean,
): boolean {
  // After Previous step, an act can lie at the playhead without having been applied.
  const interventions = run.interventions.filter(({ at }) => comparePositions(at, position) < 0);
  const timeline = createTimeline({ ...run, interventions }, () => false);
  timeline.seek(position);
  for (let event = timeline.stepForward(); event; event = timeline.stepForward()) {
    if (event.timeUs > position.timeUs + spanUs) break;
    if (event.notes.some(test)) return true;
  }
  return false;
}

const willNote = (screen: Screen, type: NoteType): boolean =>
  willEmit(screen, PREDICTION_US, (note) => note.type === type);

const willAnswer = (screen: Screen, id: string): boolean =>
  willEmit(
    screen,
    ANSWER_US,
    (note) => note.type === 'replied' && note.instance === id && note.rows > 0,
  );

const isUp = ({ hosts }: ClusterView, id: string): boolean =>
  hosts.some((host) => host.id === id && host.state === 'up' && !host.isolated);

type Claim = readonly [kind: string, RegExp, (screen: Screen, subject: string) => boolean];

const PREDICTION = 'the caption predicts what does not happen';

const CLAIMS: readonly Claim[] = [
  [
    PREDICTION,
    /this write (?:continues|can continue|can still commit|must wait)/,
    (screen) => willNote(screen, 'commit-returned'),
  ],
  [
    PREDICTION,
    /[Tt]his write (?:will stall|is stuck)/,
    (screen) => !willNote(screen, 'commit-returned'),
  ],
  [
    'the caption has a lost message that the picture does not',
    /^The (?:redo to|ack from) \w+ is lost/,
    ({ view }) => view.flights.some(({ droppedUs }) => droppedUs === view.timeUs),
  ],
  [PREDICTION, /read.*, so it continues/, (screen) => willNote(screen, 'page-admitted')],
  [PREDICTION, /This read is stuck/, (screen) => !willNote(screen, 'page-admitted')],
  [PREDICTION, /Recovery cannot (?:find|reopen)/, (screen) => !willNote(screen, 'volume-opened')],
  [
    PREDICTION,
    /\b([RW]\d*) can take over/,
    ({ view }, id) => view.instances.some((each) => each.id === id && each.state !== 'down'),
  ],
  [
    PREDICTION,
    /((?:[RW]\d*(?:,? and |, )?)+) answers? (?:its|the) reads/,
    (screen, names) => names.split(/,? and |, /).every((id) => willAnswer(screen, id)),
  ],
  [
    PREDICTION,
    /The writer answers (?:its|the) reads/,
    (screen) =>
      screen.view.instances.some(({ id, role }) => role === 'writer' && willAnswer(screen, id)),
  ],
  [PREDICTION, /Recovery continues/, (screen) => willNote(screen, 'volume-opened')],
  [
    'the caption has records in flight that are not',
    /in flight.* can still arrive/,
    ({ view }) =>
      view.flights.some(({ kind, lost, toHost }) => kind === 'redo' && !lost && isUp(view, toHost)),
  ],
];

/** Yields the kind of each false claim in the caption. */
export function* findFalseClaims(screen: Screen): Iterable<string> {
  for (const [kind, pattern, isTrue] of CLAIMS) {
    const claim = pattern.exec(`${screen.headline} ${screen.detail}`);
    if (claim && !isTrue(screen, claim[1] ?? '')) yield kind;
  }
}
