import type { RunBranch } from '../../../app/run/run-history.ts';
import { createButton, createElement, setText } from '../../../graphics/host/dom.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { formatCount } from '../../../text/format.ts';
import styles from './account.module.css';

/** Lists the runs that the user left by acting in their past. */
export function createBranchList(switchTo: (branch: RunBranch) => void) {
  const summary = createElement('summary', 'link');
  const list = createElement('ul', undefined);
  const root = createElement('details', styles['branches'], summary, list);
  const createItem = (branch: RunBranch): HTMLElement =>
    createElement(
      'li',
      undefined,
      createButton('link', () => switchTo(branch), `Switch to: ${branch.title}`),
      ` left at ${formatClockTime(branch.leftAt.timeUs)}`,
    );
  let shown: readonly RunBranch[] | undefined;
  const render = (branches: readonly RunBranch[]): void => {
    if (branches === shown) return;
    shown = branches;
    root.hidden = branches.length === 0;
    setText(summary, formatCount(branches.length, 'other branch', 'other branches'));
    list.replaceChildren(...branches.map(createItem));
  };
  return { root, render };
}
