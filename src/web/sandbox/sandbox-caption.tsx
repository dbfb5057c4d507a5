import { Fragment, type PropsWithChildren, type ReactNode, useRef } from 'react';
import { SQL_STRING } from '../../text/word.ts';
import styles from '../frame/caption.module.css';
import { Caption, CaptionLine, Headline } from '../frame/caption-cell.tsx';
import { flag } from '../kit/class-names.ts';
import { useSandbox, useSandboxState } from '../kit/hooks/sandbox.ts';
import { useFocusFallback } from '../kit/hooks/use-focus-fallback.ts';
import { Icon } from '../kit/icon.tsx';
import { LinkButton } from '../kit/link-button.tsx';
import { shownLinks } from './caption-links.ts';
import { AccountOpener } from './list-place.tsx';

/** Gives each string in a statement its own direction, without adding characters to copied SQL. */
const isolateStrings = (sql: string): ReactNode =>
  sql.split(SQL_STRING).map((part, i) =>
    i % 2 ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no identity but their position.
      <Fragment key={i}>
        '<bdi translate="no">{part}</bdi>'
      </Fragment>
    ) : (
      part
    ),
  );

function useCaption() {
  const sandbox = useSandbox();
  return useSandboxState((state) => {
    const { id = '', headline = '', detail = '', prompt, sql = '', subject } = state.caption ?? {};
    return {
      ...{ id, headline, detail, prompt, sql, phrase: subject?.phrase },
      labels: shownLinks(sandbox, state).map(([label]) => label),
      // Present hides the detail, but an act must still get its answer.
      answer: state.isPresenting && state.caption?.minorAnswer,
      isBusy: state.isBusy,
      isTicking: state.isCaptionTicking,
      isStepping: !!state.screen?.steps,
    };
  });
}

/** `top` precedes the headline, and the children follow the links. */
export function SandboxCaption({ top, children }: PropsWithChildren<{ readonly top?: ReactNode }>) {
  const sandbox = useSandbox();
  const { id, headline, detail, prompt, sql, phrase, labels, answer, ...mode } = useCaption();
  const heading = useRef<HTMLHeadingElement>(null);
  // If the focused link goes, the next key must not press another.
  const root = useFocusFallback<HTMLElement>(heading);
  const follow = (label: string): void =>
    shownLinks(sandbox, sandbox.state.getState()).find(([each]) => each === label)?.[1]();
  return (
    <Caption
      ref={root}
      id="caption"
      // In a frame, this landmark could repeat one of the surrounding page.
      aria-label={parent === window ? 'Caption' : undefined}
      scrollKey={headline}
    >
      {top}
      <Headline
        ref={heading}
        aria-live={mode.isTicking ? 'off' : 'polite'}
        aria-busy={mode.isBusy || undefined}
        data-caption={id || undefined}
        data-line={flag(id.startsWith('line.'))}
      >
        {/* A new line gets new text nodes, or a screen reader may announce only the edited characters. */}
        <CaptionLine key={headline} text={headline} phrase={phrase} />
      </Headline>
      {answer ? <output>{answer}</output> : null}
      <p className={styles['detail']}>
        {/* During playback, the second line changes too often to be read aloud. */}
        <span aria-live={mode.isStepping ? 'polite' : 'off'}>
          <CaptionLine key={detail} text={detail} precedingText={headline} phrase={phrase} />
        </span>{' '}
        <span className={styles['prompt']}>
          {prompt ? (
            <>
              <Icon name="power" />
              {prompt}
            </>
          ) : null}
        </span>
      </p>
      {sql ? (
        <code className={styles['sql']} translate="no">
          {isolateStrings(sql)}
        </code>
      ) : null}
      <div className={styles['links']}>
        <AccountOpener />
        {labels.map((label) => (
          <LinkButton
            key={label}
            data-counts-presses={flag(label === 'Previous step')}
            onClick={() => follow(label)}
          >
            {label}
          </LinkButton>
        ))}
        {children}
      </div>
    </Caption>
  );
}
