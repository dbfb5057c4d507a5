/** The tour bar's row for practice problems: the reader's progress, or a student's answers and total. */
import type {
  AnsweredProblem,
  Detour,
  Homework,
  HomeworkStatus,
} from '../../app/tours/homework.ts';
import type { TourPlayer } from '../../app/tours/tour-player.ts';
import { createButton, createElement, setText } from '../../graphics/host/dom.ts';
import styles from './tour-bar.module.css';
import { createTourLink } from './tour-bar.ts';

const MARKS = { right: '✓', wrong: '×', 'not answered': '–' };

const DETOUR_TEXTS: Readonly<Record<Detour, string>> = {
  'changed log': 'An answer to a changed log does not count.',
  'log editor': 'An answer in the editor does not count.',
  'other problem': 'This problem is extra, and does not count.',
};

const hasRow = (status: HomeworkStatus | null) =>
  status?.current || status?.isSubmission || status?.problems.some(({ answer }) => answer);

function summaryOf({ problems, sheet, isSubmission, isSaved }: HomeworkStatus): string {
  const total = `${problems.filter(({ isRight }) => isRight).length} of ${problems.length} right`;
  if (isSubmission) return `Shared answers: ${total}`;
  const answered = `${Object.keys(sheet.answers).length} of ${problems.length} answered`;
  return isSaved ? answered : `${answered}. This browser is not storing them.`;
}

function createAnswer({ index, answer, isRight }: AnsweredProblem, tours: TourPlayer): HTMLElement {
  const verdict = answer === null ? 'not answered' : isRight ? 'right' : 'wrong';
  const given = answer?.replaceAll('-', ', ');
  const label = `${index + 1}: ${given ?? verdict} ${MARKS[verdict]}`;
  const button = createButton(styles['answer'], () => tours.go(index), label);
  button.ariaLabel = `Moment ${index + 1}: ${given ? `${given}, ` : ''}${verdict}`;
  button.dataset['verdict'] = verdict;
  return button;
}

export function createHomeworkRow(homework: Homework, tours: TourPlayer, onShare: () => void) {
  const summary = Object.assign(createElement('b', undefined), { role: 'status' });
  const seed = createElement('bdi', styles['seed']);
  const answers = createElement('div', styles['answers']);
  const clear = createTourLink('Clear answer', () => {
    homework.clearAnswer();
    document.getElementById('headline')?.focus();
  });
  const reset = createTourLink('Reset the log', () => {
    homework.reopen();
    document.getElementById('headline')?.focus();
  });
  const share = createTourLink('Share my answers', onShare);
  const close = createTourLink('Close answers', () => tours.closeSubmission());
  const root = createElement(
    'div',
    styles['homework'],
    summary,
    seed,
    answers,
    reset,
    clear,
    share,
    close,
  );
  const render = (): void => {
    const status = homework.state.getState();
    root.hidden = !hasRow(status);
    if (!status) return;
    const { isSubmission, sheet, problems, current } = status;
    const detour = homework.detour();
    reset.hidden = detour !== 'changed log';
    setText(summary, detour ? DETOUR_TEXTS[detour] : summaryOf(status));
    setText(seed, isSubmission && sheet.seed !== null ? `Seed: ${sheet.seed}` : '');
    const buttons = isSubmission ? problems.map((each) => createAnswer(each, tours)) : [];
    setText(answers, buttons.map(({ ariaLabel }) => ariaLabel).join(), buttons);
    clear.hidden = isSubmission || !!detour || !current?.answer;
    share.hidden = isSubmission || Object.keys(sheet.answers).length === 0;
    close.hidden = !isSubmission;
    const hasNoAction = [share, close, reset].every(({ hidden }) => hidden);
    root.toggleAttribute('data-unanswered', hasNoAction);
  };
  return { root, render };
}
