/** Plays a script on the first screen, and has the engine judge what the app says after each step. */

import type { Account } from '../../../analysis/account/account.ts';
import { RunRecording } from '../../../analysis/account/run-recording.ts';
import { WriteIndex } from '../../../analysis/writes/write-index.ts';
import { driveSandbox, type SandboxDriver } from '../../../app/sandbox/stepping.testkit.ts';
import type { QuestionMoment } from '../../../lessons/kit/question.ts';
import { HOME_PRESET } from '../../../scenario/home-run.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { diagnose } from '../../../status/cluster/diagnose.ts';
import { lastWrittenGroupId } from '../../../status/components/groups.ts';
import { fallbackCaption } from '../../../web/questions/fallback-caption.ts';
import { type BlameKind, judgeBlame } from './blame.testkit.ts';
import { type Moment, type Refutation, refute } from './judge.testkit.ts';
import { Ledger } from './ledger.testkit.ts';
import {
  type Claim,
  type ClaimKind,
  claimsOfDiagnosis,
  readClaims,
} from './read-claims.testkit.ts';
import type { Adviser } from './remedies.testkit.ts';
import type { Script } from './runs.testkit.ts';
import { WaitLog } from './wait-log.testkit.ts';

interface Statement {
  readonly source: 'diagnosis' | 'sandbox' | 'lesson' | 'summary';
  readonly text: string;
  readonly claims: readonly Claim[];
}

export interface Verdict extends Omit<Statement, 'claims'> {
  readonly kind: ClaimKind | BlameKind;
  readonly refutation: Refutation;
  /** The steps up to the claim. */
  readonly history: string;
}

const advise: Adviser = (world) => diagnose(buildClusterView(world), world.network);

function fromCaption(
  source: Statement['source'],
  caption: { headline: string; detail: string; prompt?: string } | null,
): Statement {
  const text = [caption?.headline, caption?.detail, caption?.prompt].filter(Boolean).join(' ');
  return { source, text, claims: readClaims(text, source === 'summary') };
}

function collectStatements(
  { player, presenter }: SandboxDriver,
  account: Account,
): readonly Statement[] {
  const view = player.view();
  const network = player.inspect((world) => world.network);
  const diagnosis = diagnose(view, network, player.lostCommitCount());
  const text = diagnosis.conditions.map(({ kind, writes }) => `${kind} (${writes})`).join(', ');
  const lesson = {
    view,
    run: player.run(),
    group: view.groups[lastWrittenGroupId(view) ?? 0],
    lostCommitCount: player.lostCommitCount(),
    inspect: (read) => player.inspect(read),
  } as QuestionMoment;
  return [
    { source: 'diagnosis', text, claims: claimsOfDiagnosis(diagnosis) },
    fromCaption('sandbox', presenter.screen().caption),
    fromCaption('lesson', fallbackCaption(lesson)),
    fromCaption('summary', account.summary),
  ];
}

/** Yields the moment after each step. It is valid until the next one is requested. */
export async function* play({ config, seed, steps }: Script) {
  const run: Run = { scenario: { ...HOME_PRESET, config }, seed, interventions: [] };
  const screen = driveSandbox(run, endOfInstant(millis(10)));
  const { player } = screen;
  const [world, ledger, waits] = [createWorld(run), new Ledger(), new WaitLog()];
  const index = new WriteIndex();
  let recording = RunRecording.start(run, world);
  let history = '';
  for (const [acts, waitMs] of steps(() => player.view())) {
    for (const act of acts) player.executeAct(act);
    const untilUs = player.position().timeUs + millis(waitMs);
    player.seek(endOfInstant(untilUs));
    await player.settled();
    world.reschedule(player.run().interventions);
    recording = recording.forkFor(player.run());
    for (const event of world.runUntil(untilUs)) {
      ledger.read(event, world);
      waits.read(event, world);
      index.read(event);
      recording.read(event, world, index);
    }
    world.advanceClock(untilUs);
    ledger.countCopies(world);
    recording.advanceTo(player.position(), Number.POSITIVE_INFINITY);
    if (world.hash() !== player.hash())
      throw new Error('the probes and the screen see different runs');
    const names = acts.map((act) =>
      act.op === 'sql' ? act.statements[0]?.kind : Object.values(act).join(' '),
    );
    history += `${names.join(', ')} +${waitMs} ms; `;
    const account = recording.accountAt(player.position());
    const statements = collectStatements(screen, account);
    yield { advise, world, ledger, history, statements, account, waits, run: player.run() };
  }
}

export async function sweep(script: Script): Promise<readonly Verdict[]> {
  const verdicts: Verdict[] = [];
  for await (const moment of play(script))
    verdicts.push(
      ...judge(moment),
      ...judgeBlame(moment).map((each) => ({ ...each, history: moment.history })),
    );
  return verdicts;
}

export const listFalsehoods = (verdicts: readonly Verdict[]): readonly string[] =>
  verdicts.flatMap(({ history, source, text, kind, refutation }) =>
    refutation ? `${history}the ${source} says “${text}” (${kind}), but ${refutation}` : [],
  );

/** Several sources usually make the same claim, which is tested once. */
export function judge(
  moment: Moment & { history: string; statements: readonly Statement[] },
): readonly Verdict[] {
  const tested = new Map<string, Refutation>();
  return moment.statements.flatMap(({ source, text, claims }) =>
    claims.map((claim) => {
      const key = JSON.stringify(claim);
      const refutation = tested.get(key) ?? refute(moment, claim);
      tested.set(key, refutation);
      return { source, text, kind: claim.kind, refutation, history: moment.history };
    }),
  );
}
