/** The list in the sandbox's column, or over its picture with the button that opens it there. */
import { type KeyboardEvent, useLayoutEffect } from 'react';
import { flushSync } from 'react-dom';
import { createStore, useStore } from 'zustand';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { deepEqual } from '../../../base/json-values.ts';
import { formatCount } from '../../../text/format.ts';
import { useSandbox } from '../../kit/hooks/sandbox.ts';
import { useFollowed } from '../../kit/hooks/use-followed.ts';
import { LinkButton } from '../../kit/link-button.tsx';
import styles from './account.module.css';
import { AccountProgress } from './account-progress.tsx';
import { AccountSection, entriesOf } from './account-section.tsx';

/** The caption of a small window has space for this many titles. */
const MAX_OUTLINE_ACTIONS = 6;

const floating = createStore(() => false);

function setFloating(isOpen: boolean): void {
  if (isOpen === floating.getState()) return;
  flushSync(() => floating.setState(isOpen));
  document
    .querySelector<HTMLElement>(isOpen ? '[data-floating]' : '[data-opens-list]')
    ?.focus({ preventScroll: !isOpen });
}

const close = (): void => setFloating(false);

function closeOnEscape(event: KeyboardEvent): void {
  if (event.key !== 'Escape') return;
  event.stopPropagation();
  close();
}

export function PlacedList({ isInColumn }: { readonly isInColumn: boolean }) {
  const isOpen = useStore(floating);
  if (isInColumn)
    return (
      <AccountSection>
        <AccountProgress />
      </AccountSection>
    );
  return isOpen ? (
    <AccountSection
      data-floating=""
      onChoose={close}
      onKeyDown={closeOnEscape}
      lastLink={
        <LinkButton className={`link ${styles['close']}`} onClick={close}>
          Close
        </LinkButton>
      }
    />
  ) : null;
}

export function ListOpener({ hasOutline }: { readonly hasOutline: boolean }) {
  const { playing } = useSandbox();
  const isOpen = useStore(floating);
  useLayoutEffect(() => () => floating.setState(false), []);
  const actions = useFollowed(
    [accountFeedOf(playing).state],
    () =>
      entriesOf(playing).flatMap(({ action, title }) =>
        action && hasOutline ? { title, number: action.number, status: action.status } : [],
      ),
    deepEqual,
  );
  const named = actions.slice(0, MAX_OUTLINE_ACTIONS);
  const rest =
    named.length === actions.length ? 'Details' : `All ${formatCount(actions.length, 'action')}`;
  return (
    <>
      <button
        type="button"
        className={styles['opener']}
        aria-expanded={isOpen}
        data-opens-list
        onClick={() => setFloating(!isOpen)}
      >
        {named.map(({ number, title, status }) => (
          <span key={number} data-status={status}>
            <span className={styles['number']}>{number}</span>
            {'\u00a0'}
            <span className={styles['title']}>{title}</span>{' '}
          </span>
        ))}
        <span className="link">{named.length > 0 ? rest : 'What happened'}</span>
      </button>
      <AccountProgress />
    </>
  );
}
