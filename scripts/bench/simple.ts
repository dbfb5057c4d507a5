import { interactions } from './interactions.ts';
import { latencyBudgetRow, loads, scriptKb } from './loads.ts';
import { close, frameRows, open, row, type Served, type Subject } from './subject.ts';
import type { Row } from './table.ts';

const STEPS = 12;
/** The button has the name of what comes next. */
const STEP = /^(Step through a write|Next step|Read it back|Resume)$/;

/** What somebody gets who comes for the first time: the simple stage. */
export async function benchmarkLanding(served: Served): Promise<readonly Row[]> {
  const visit = { ...served, settings: null };
  return [...(await loading(visit)), ...(await playing(visit)), ...(await stepping(visit))];
}

async function loading(served: Served): Promise<readonly Row[]> {
  const seen = await loads(served);
  const before = seen[0]?.before ?? [];
  const requests = before.length + 1;
  const script = scriptKb(served, before);
  return [
    latencyBudgetRow(
      'Simple stage: live picture',
      500,
      seen.map(({ pictureMs }) => pictureMs),
    ),
    latencyBudgetRow(
      'Simple stage: total blocking time',
      50,
      seen.map(({ blockedMs }) => blockedMs),
    ),
    {
      what: 'Simple stage: requests before the picture',
      budget: '≤ 12',
      measured: String(requests),
      passes: requests <= 12,
    },
    row('Simple stage: script before it', '≤ 140 kB gzip', script, 'kB', script <= 140),
  ];
}

async function playing(served: Served): Promise<readonly Row[]> {
  const subject = await open(served);
  // It plays by itself; what comes when the browser is idle has come.
  await subject.page.waitForTimeout(3_000);
  const rows = await frameRows('Simple stage, playing', subject);
  await close(subject);
  return rows;
}

async function stepping(served: Served): Promise<readonly Row[]> {
  const subject = await open(served);
  const { page } = subject;
  const step = page.getByRole('button', { name: STEP });
  await step.click();
  const paints = await interactions(page, () => step.click());
  // Without motion a step is there at once; otherwise it is known as soon, and people watch it come.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const states = await stateAfterStep(subject);
  await close(subject);
  return [
    latencyBudgetRow('Simple stage: Step painted', 16, paints),
    latencyBudgetRow('Simple stage: state there after Step', 8, states),
  ];
}

/** How long after a press the run stands somewhere else. */
async function stateAfterStep({ page }: Subject): Promise<readonly number[]> {
  const took: number[] = [];
  for (let i = 0; i < STEPS; i++) {
    await page.waitForTimeout(250);
    const ms = await page.getByRole('button', { name: STEP }).evaluate(async (step) => {
      const here = (): string => JSON.stringify(window.redoscope?.position());
      const from = here();
      const begun = performance.now();
      (step as HTMLButtonElement).click();
      while (here() === from) await new Promise(requestAnimationFrame);
      return performance.now() - begun;
    });
    took.push(ms);
  }
  return took;
}
