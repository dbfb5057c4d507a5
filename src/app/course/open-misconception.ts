import type { Misconception } from '../../lessons/articles/misconceptions.ts';
import { VERDICT_LABELS } from '../../lessons/articles/verdict.ts';
import type { RouteDeps } from '../url/open-route.ts';
import { askedClaim } from './asked-claim.ts';

/** Opens the lesson that answers a misconception, and names the claim until the user leaves it. */
export async function openMisconception(
  { store, questions }: Pick<RouteDeps, 'store' | 'questions'>,
  { claim, verdict, shownIn, correction, needsCorrection }: Misconception,
): Promise<void> {
  const text = `${VERDICT_LABELS[verdict]}: “${claim}”${needsCorrection ? ` ${correction}` : ''}`;
  const asked = { text, lesson: shownIn };
  askedClaim.setState(asked, true);
  await questions.open(shownIn, true);
  const unsubscribe = store.subscribe(({ lesson }) => {
    if (lesson === shownIn) return;
    unsubscribe();
    if (askedClaim.getState() === asked) askedClaim.setState(null);
  });
}
