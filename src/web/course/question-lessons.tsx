import { isSandboxScreen } from '../../app/store/navigation/screen.ts';
import { depthLinkLabel, depthOf, findDepth } from '../../lessons/course/outline.ts';
import { questionRowOf } from '../../lessons/course/question-text.ts';
import type { LessonName } from '../../lessons/names.ts';
import { hasJustArrived, START_LINK_LABEL } from '../frame/arrival.ts';
import { COMPARE_REPLICAS_LABEL } from '../frame/header.tsx';
import { type PageServices, useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { LinkButton } from '../kit/link-button.tsx';

/** Leads from a shared step to the first screen, unless the reader has already finished that part. */
export function StartLink() {
  const { questions, store } = usePage();
  const isEmbedded = useIsEmbedded();
  const { settings, presenting, lesson } = store.getState();
  const isNew = hasJustArrived() && !settings.seen.includes('your-write');
  if (isEmbedded || presenting || !isNew || !questionRowOf(lesson)) return null;
  return (
    <LinkButton onClick={() => void questions.open('your-write', true)}>
      {START_LINK_LABEL}
    </LinkButton>
  );
}

/** Leads from the questions about quorums to the screen that lets the reader test them. */
export function LoseLink({ from }: { readonly from: LessonName }) {
  const { questions } = usePage();
  const isEmbedded = useIsEmbedded();
  if (isEmbedded || (from !== 'quorum' && from !== 'three')) return null;
  return (
    <LinkButton onClick={() => void questions.open('lose', true)}>Try to lose a write</LinkButton>
  );
}

/** Leads from the story's race to the same two databases in the reader's own experiment. */
async function openCompare({ sizes, store, headerActions }: PageServices): Promise<void> {
  await sizes.open('10 GB');
  if (isSandboxScreen(store.getState().screen)) headerActions.openTools('compare');
}

/** Offers a finished lesson's experiment, and its first depth or its practice. */
export function QuestionLessons({ name }: { readonly name: LessonName }) {
  const page = usePage();
  const { questions, sizes, headerActions } = page;
  if (useIsEmbedded()) return null;
  const depth = depthOf(name);
  const practice = findDepth(name)?.practice;
  return (
    <>
      {name === 'failures' ? <LoseLink from="quorum" /> : null}
      {name === 'only-log' ? (
        <LinkButton onClick={() => void openCompare(page)}>Compare with MySQL</LinkButton>
      ) : null}
      {name === 'row' ? (
        <LinkButton onClick={() => void sizes.open('1 TB')}>Break this cluster</LinkButton>
      ) : null}
      {name === 'reader' ? (
        <LinkButton onClick={() => headerActions.leadTo('replicas')}>
          {COMPARE_REPLICAS_LABEL}
        </LinkButton>
      ) : null}
      {depth ? (
        <LinkButton onClick={() => void questions.openDepth(depth)}>
          {depthLinkLabel(depth)}
        </LinkButton>
      ) : null}
      {practice ? (
        <LinkButton onClick={() => void questions.open(practice)}>Practice</LinkButton>
      ) : null}
    </>
  );
}
