/** Types statements, steps through them, and switches between the stepper and the SQL. */
import * as fc from 'fast-check';
import { compareScreens } from './checks.testkit.ts';
import {
  command,
  type commandSequence,
  follow,
  mixedWithOthers,
  offers,
  press,
  stepAndReturn,
} from './commands.testkit.ts';
import { BACK_TO_SQL, type Fault, type Screen, STEP_THROUGH_SQL } from './driver.testkit.ts';
import type { Session } from './session.testkit.ts';
import { isStepping } from './stepper-checks.testkit.ts';

const STATEMENTS = [
  "UPDATE shop.orders SET item = 'tea' WHERE id = 1000",
  "UPDATE shop.orders SET item = 'jam' WHERE id >= 1500 AND id < 1600",
  "INSERT INTO shop.orders VALUES (901, 'pen'), (902, 'ink')",
  'DELETE FROM shop.orders WHERE id = 1700',
  'SELECT * FROM shop.orders WHERE id = 1000',
  'SELECT * FROM shop.orders',
  'BEGIN; DELETE FROM shop.orders WHERE id = 1200',
  "BEGIN; INSERT INTO shop.orders VALUES (903, 'cap'); COMMIT",
  'COMMIT',
];

const MAX_STEPS = 12;

const takesSql = ({ screen: { kind, controls, tourCaption } }: Session): boolean =>
  !tourCaption && (kind === 'workbench' || controls.includes('Run'));

const type = (session: Session, sql: string): Promise<void> =>
  session.perform(`run “${sql}”`, () => session.driver.runSql(sql));

function* compareResults(kind: string, expected: Screen['results'], actual: Screen['results']) {
  const [a, b] = [expected?.join(' | '), actual?.join(' | ')];
  if (a !== b) yield { kind, message: `expected “${a}”, got “${b}”` } satisfies Fault;
}

/** The results must be those of the run as it is now, which a new tab computes from nothing. */
async function returnToSql(session: Session): Promise<void> {
  await session.press(BACK_TO_SQL);
  const { screen, driver } = session;
  if (!takesSql(session) && !screen.tourCaption)
    session.report([{ kind: 'the stepper does not lead back to the SQL', message: screen.kind }]);
  const { results } = await driver.readInNewTab(screen.link);
  session.report(compareResults('the results belong to another history', results, screen.results));
}

/** Steps to the end, or kills a node on the way. Without a lasting kill, the results must stay. */
async function typeAndStep(
  session: Session,
  [sql, steps, victim, undoes]: readonly [string, number, number | null, boolean],
): Promise<void> {
  await type(session, sql);
  const before = session.screen;
  await session.press(STEP_THROUGH_SQL);
  if (!before.controls.includes(STEP_THROUGH_SQL)) return;
  if (!isStepping(session.screen))
    return session.report([{ kind: 'a statement does not open in the stepper', message: sql }]);
  for (let k = 0; k < steps; k++) await session.press(/^Next (step|statement)$/);
  if (victim !== null) await session.press(/^Kill /, victim);
  for (let k = 0; k < MAX_STEPS; k++) await session.press('Next step');
  if (victim !== null && undoes) await session.press('Undo');
  await returnToSql(session);
  if (victim === null || undoes)
    session.report(
      compareResults('stepping changes a result', before.results, session.screen.results),
    );
}

/** The stepper must be where it was after “All tools”, which suspends it, and “Fewer tools”. */
async function visitWorkbench(session: Session): Promise<void> {
  await session.press('Fewer tools');
  if (!isStepping(session.screen))
    session.report([{ kind: '“Fewer tools” ends the steps', message: session.screen.kind }]);
  const before = session.screen;
  for (const name of ['All tools', 'Fewer tools']) await session.press(name);
  session.report(compareScreens('a visit to the workbench', before, session.screen));
}

const sql = fc.constantFrom(...STATEMENTS);
const walk = fc.tuple(sql, fc.nat(4), fc.option(fc.nat(999), { freq: 3 }), fc.boolean());
const isInStepper = ({ screen }: Pick<Session, 'screen'>): boolean =>
  isStepping(screen) && !screen.tourCaption;

/** Generates a sequence that starts by stepping through a statement, on the first screen's run or that of “Try your own”. */
export function sqlSequence(seed: number): ReturnType<typeof commandSequence> {
  const opening = command(
    1,
    () => true,
    walk,
    async (session, choices) => {
      await (seed % 3 === 0 ? follow(session, '#q=own') : session.press('All tools'));
      await typeAndStep(session, choices);
    },
  );
  return fc.tuple(
    opening.arbitrary,
    mixedWithOthers([
      command(150, takesSql, sql, type),
      command(150, takesSql, walk, typeAndStep),
      press(700, STEP_THROUGH_SQL),
      press(150, /^Next (step|statement)$/),
      command(
        100,
        (session) => isInStepper(session) && session.offers('Next step'),
        fc.constant(null),
        stepAndReturn,
      ),
      command(200, isInStepper, fc.constant(null), visitWorkbench),
      command(120, offers(BACK_TO_SQL), fc.constant(null), returnToSql),
    ]),
  );
}
