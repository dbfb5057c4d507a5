import { isSame, STEP } from './checks.testkit.ts';
import { BACK_TO_SQL, type Fault, type Screen, SUGGESTED_ACTION } from './driver.testkit.ts';

export const isStepping = ({ steps }: Screen): boolean => steps.length > 0;

/** The crash that the story invites is a step like any other. */
const undoControl = (name: string, { controls }: Screen): string =>
  name === 'Kill the writer' && controls.includes('Crash the writer') ? 'Previous step' : 'Undo';

/** A typed statement's steps end with the way back to its result. */
const leadsOn = ({ controls, headline }: Screen): boolean =>
  controls.some((each) => STEP.test(each)) ||
  (controls.includes(BACK_TO_SQL) && !/stuck/.test(headline));

/** Checks the effect of pressing the control `name` while the user steps through a request. */
export function* checkStepperPress(name: string, before: Screen, after: Screen): Iterable<Fault> {
  if (!isStepping(before) || !isStepping(after)) return;
  const message = `${after.headline} ${after.detail}`;
  const isUnchanged = isSame(before, after, 'caption');
  if ((STEP.test(name) || name === SUGGESTED_ACTION) && isUnchanged)
    yield { kind: 'a step shows nothing new', message };
  if (/^(Kill|Drop) /.test(name)) {
    if (isUnchanged) yield { kind: 'the stepper does not comment on a fault', message };
    if (!after.controls.includes(undoControl(name, before)))
      yield { kind: 'the stepper offers no Undo', message };
  }
  if (!leadsOn(after)) yield* checkStuck(after, message);
}

function* checkStuck(after: Screen, message: string): Iterable<Fault> {
  if (!after.controls.includes(SUGGESTED_ACTION))
    yield { kind: 'the stepper is stuck and suggests no action', message };
  const { flights, hosts } = after.view;
  const isUp = (id: string): boolean => hosts.some((host) => host.id === id && host.state === 'up');
  const hasNoAcks = / 0 of \d acks/.test(after.description);
  if (
    hasNoAcks &&
    flights.some(({ kind, toHost, lost }) => kind === 'redo' && !lost && isUp(toHost))
  )
    yield { kind: 'the stepper is stuck with records in flight', message };
}
