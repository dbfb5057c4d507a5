/** Captions that no short run is known to reach. Each changes a fact of a real run's moment. */
import type { Caption } from '../../../text/caption.ts';
import { coalescingCaption } from '../stepper/coalescing-captions.ts';
import { latestDropCaption } from '../stepper/latest-drop.ts';
import { lossStepCaption, openGapCaption } from '../stepper/loss-captions.ts';
import { readStepCaption } from '../stepper/read-captions.ts';
import type { CoalescingMoment, ReadMoment, WriteMoment } from '../stepper/step-moment.ts';
import { typedCaption } from '../stepper/typed-captions.ts';
import { writeStepCaption } from '../stepper/write/write-captions.ts';
import { formatCaption } from './format.testkit.ts';
import { playSituation } from './situation.testkit.ts';

const withRequest = <Moment extends { request: object }>(
  moment: Moment,
  changes: Partial<Moment['request']>,
): Moment => ({ ...moment, request: { ...moment.request, ...changes } });

const withInstances = <Moment extends WriteMoment | ReadMoment>(
  moment: Moment,
  changes: object,
): Moment => ({
  ...moment,
  view: {
    ...moment.view,
    instances: moment.view.instances.map((each) => ({ ...each, ...changes })),
  },
});

const withLosses = (moment: WriteMoment, changes: Partial<WriteMoment['request']['losses']>) =>
  withRequest(moment, { losses: { ...moment.request.losses!, ...changes } });

/** Supposes that the read-back returned `rows`. */
function withRows(moment: ReadMoment, rows: readonly unknown[]): ReadMoment {
  const select = moment.request.select!;
  const reply = { ...select.reply!, result: { ...select.reply!.result, rows } as never };
  return withRequest(moment, { select: { ...select, reply } });
}

const typedWrite = (moment: WriteMoment) => typedCaption(moment, writeStepCaption(moment));
const typedRead = (moment: ReadMoment) => typedCaption(moment, readStepCaption(moment));
const liveDrop = ({ view, act }: WriteMoment) =>
  latestDropCaption([{ at: { timeUs: view.timeUs, n: 0 }, act: act! }], view)!;

function waitingWith(moment: CoalescingMoment, pages: readonly object[]): Caption {
  const segments = moment.group.segments.map((each) => ({
    ...each,
    pages: pages as typeof each.pages,
  }));
  return coalescingCaption(
    withRequest({ ...moment, group: { ...moment.group, segments } }, { segment: null }),
  );
}

/** For each situation, what is supposed of its last step. */
const RARE_MOMENTS: Readonly<Record<string, Record<string, (moment: never) => Caption>>> = {
  'idle > next > click W': {
    'storage has refused the writer': (moment: WriteMoment) =>
      writeStepCaption(withInstances(moment, { refusedBy: 2 })),
    'the write is stuck without a status': (moment: WriteMoment) =>
      writeStepCaption({
        ...moment,
        act: null,
        isStuck: true,
        diagnosis: { ...moment.diagnosis, conditions: [] },
      }),
    'the new instance has no name yet': (moment: WriteMoment) =>
      writeStepCaption(
        withRequest(
          { ...moment, act: null },
          { steps: [...moment.request.steps, { ...moment.request.steps[0]!, kind: 'launch' }] },
        ),
      ),
    'the act names no machine': (moment: WriteMoment) =>
      writeStepCaption({ ...moment, act: { op: 'grow' } }),
  },
  'idle > type DELETE FROM shop.orders WHERE id = 7': {
    'the workload sent it': (moment: WriteMoment) =>
      writeStepCaption(withRequest(moment, { session: 1 })),
  },
  'idle > type DELETE FROM shop.orders WHERE id = 7 > next': {
    'it was not typed': writeStepCaption,
  },
  'idle > click W > type COMMIT': { 'it was not typed': writeStepCaption },
  'idle > type R1: COMMIT': {
    'the replica refuses it': (moment: WriteMoment) =>
      typedWrite(
        withRequest(moment, {
          isAccepted: false,
          steps: [{ ...moment.request.steps[0]!, kind: 'refused' }],
        }),
      ),
  },
  'idle > next 2 > click A1': {
    'it waits for another write’s group': (moment: WriteMoment) =>
      writeStepCaption({ ...moment, group: { ...moment.group, id: 1 } }),
  },
  'idle > next 2 > drop A1 A2 B1 B2': {
    'the reader is not stepping': liveDrop,
    'the redo was a duplicate': (moment: WriteMoment) =>
      writeStepCaption(
        withLosses(moment, { missing: [], drops: moment.request.losses!.drops.slice(-1) }),
      ),
    'two acks commit it': openGapCaption,
  },
  'idle > next 3 > drop A2': { 'the reader is not stepping': liveDrop },
  'idle > next 2 > drop A1 > next 4': {
    'a resend filled the gap': (moment: WriteMoment) =>
      lossStepCaption(
        withLosses(moment, {
          cause: { ...moment.request.losses!.cause, type: 'persisted' } as never,
        }),
        'filled',
      ),
  },
  'idle > type SELECT * FROM shop.orders > next 3': {
    'another session fetched the pages': (moment: ReadMoment) =>
      typedRead(withRequest(moment, { page: null })),
    'the cost is unknown': (moment: ReadMoment) => typedRead({ ...moment, cost: () => null }),
    'it is stuck between two pages': (moment: ReadMoment) =>
      readStepCaption(withRequest({ ...moment, isStuck: true }, { page: null })),
  },
  'all cached > next 5 > read-back > next 2': {
    'the record is discarded later': (moment: CoalescingMoment) =>
      coalescingCaption(withRequest(moment, { steps: moment.request.steps.slice(-1) })),
    'following starts after the merge': (moment: CoalescingMoment) =>
      waitingWith(moment, [moment.request.change]),
    'the stepper stops before the merge': (moment: CoalescingMoment) => waitingWith(moment, []),
  },
  'idle > next 5': {
    'its row is not known to be only in the log': (moment: WriteMoment) =>
      writeStepCaption(withRequest(moment, { logged: [] })),
  },
  "idle > type UPDATE shop.orders SET item = 'tea' WHERE id = 1000": {
    'its row is unknown': (moment: WriteMoment) =>
      typedCaption(withRequest(moment, { logged: [] }), writeStepCaption(moment)),
  },
  "idle > type BEGIN; UPDATE shop.orders SET item = 'tea' WHERE id = 1000; COMMIT > next 2": {
    'another group gets the commit record': (moment: WriteMoment) =>
      typedWrite(withRequest(moment, { commitLsn: moment.request.commitLsn! + 1 })),
  },
  'idle > next > click W W > next > click R1': {
    'recovery has not started': (moment: WriteMoment) =>
      writeStepCaption(withRequest(moment, { recovery: null })),
  },
  'idle > next > click W W > next > click A1 B1 C1 R1': {
    'recovery has a step left': (moment: WriteMoment) =>
      writeStepCaption({ ...moment, isStuck: false }),
  },
  'idle > next 2 > drop A1 > click W W > next 2': {
    'a node that replied has the write beyond a gap': (moment: WriteMoment) =>
      writeStepCaption(
        withRequest(moment, { recovery: { ...moment.request.recovery!, keepsWrite: false } }),
      ),
  },
  'idle > next 3 > click W W > next 2 > click A2': {
    'only A2 has some records': (moment: WriteMoment) =>
      writeStepCaption({ ...moment, isStuck: true }),
  },
  'home > next 2 > cut W→R1 > next 3 > read-back > next 3': {
    'the replica caught up during the read': (moment: ReadMoment) => {
      const [latest] = moment.eventsNewestFirst();
      const notes = [{ type: 'read-view', replica: 'R1', from: 0 }] as never;
      return readStepCaption({
        ...withInstances(moment, { readPoint: Infinity }),
        eventsNewestFirst: () => [{ ...latest!, notes }],
      });
    },
    'a writer finds no row': (moment: ReadMoment) =>
      readStepCaption(withRows(withInstances(moment, { role: 'writer' }), [])),
    'it finds a write that has no outcome': (moment: ReadMoment) =>
      readStepCaption(
        withRequest(withRows(moment, [[1, 'hello']]), {
          write: { ...moment.request.write!, steps: moment.request.write!.steps.slice(0, 1) },
        }),
      ),
  },
  'idle > next 3 > click W W > next 2': {
    'each reply has a gap': (moment: WriteMoment) => {
      const events = [...moment.eventsNewestFirst()].map((event) => ({
        ...event,
        notes: event.notes.map((note) =>
          note.type === 'recovery-answered' ? { ...note, scl: note.scl - 1 } : note,
        ),
      }));
      return writeStepCaption({ ...moment, eventsNewestFirst: () => events });
    },
  },
};

export async function describeRareMoments(): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const [situation, suppositions] of Object.entries(RARE_MOMENTS)) {
    let moment: unknown;
    for await (const { screen } of playSituation(situation)) moment = screen.stepper.moment();
    lines.push(`\n## ${situation}`);
    for (const [supposed, caption] of Object.entries(suppositions))
      lines.push(`if ${supposed}: ${formatCaption(caption(moment as never))}`);
  }
  return lines;
}
