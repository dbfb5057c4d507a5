import type { AccountFeed } from '../../../app/account/account-feed.ts';
import { describeEngineFault } from '../../../app/player/engine-fault-text.ts';
import { createButton, createElement, setText } from '../../../graphics/host/dom.ts';
import styles from './account.module.css';

/** Shows how far the account of a long run has come, and lets the user stop it. */
export function createAccountProgress(feed: AccountFeed) {
  const message = Object.assign(createElement('span', undefined), { role: 'status' });
  const bar = Object.assign(createElement('progress', undefined), { ariaLabel: 'Computed so far' });
  const toggle = (): void => (feed.state.getState().isStopped ? feed.resume() : feed.stop());
  const button = createButton('link', toggle);
  const root = createElement('p', styles['progress'], message, bar, button);
  const render = (): void => {
    const { progress, isStopped, fault } = feed.state.getState();
    root.hidden = progress === null && !isStopped && !fault;
    if (root.hidden) return;
    const activity = isStopped ? 'Only part of the run is computed.' : 'Computing the run…';
    setText(message, fault ? describeEngineFault(fault) : activity);
    Object.assign(bar, { hidden: progress === null || isStopped, value: progress ?? 0 });
    setText(button, isStopped ? 'Continue' : 'Stop');
    button.hidden = fault !== null;
  };
  return { root, render };
}
