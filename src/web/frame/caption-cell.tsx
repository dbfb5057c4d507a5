import { type ComponentProps, type RefObject, useLayoutEffect, useRef } from 'react';
import { classNames } from '../kit/class-names.ts';
import { TermText } from '../kit/term-text.tsx';
import styles from './caption.module.css';
import { splitAtPhrase } from './caption.ts';
import { formatPlace, type Place } from './place.ts';
import { CaptionContext, Progress } from './progress.tsx';

export interface CaptionProps extends Omit<ComponentProps<'section'>, 'ref'> {
  readonly ref?: RefObject<HTMLElement | null>;
  /** The caption scrolls back to its start whenever this changes. */
  readonly scrollKey: string;
}

export function Caption({ ref, scrollKey, className, ...rest }: CaptionProps) {
  const own = useRef<HTMLElement>(null);
  const root = ref ?? own;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the children's text.
  useLayoutEffect(() => {
    const caption = root.current;
    if (!caption) return;
    caption.scrollTop = 0;
    // The keyboard must be able to scroll a caption that is too long for its cell.
    caption.tabIndex = caption.scrollHeight > caption.clientHeight ? 0 : -1;
  }, [root, scrollKey]);
  return (
    <CaptionContext value={root}>
      <section
        ref={root}
        data-frame="caption"
        className={classNames(styles['caption'], className)}
        {...rest}
      />
    </CaptionContext>
  );
}

/** A caption's first line. Where height is scarce, the header says the same instead. */
export const Eyebrow = ({ place }: { readonly place: Place }) => (
  <p className={styles['eyebrow']} data-in-header>
    {formatPlace(place)}
  </p>
);

/** The progress of long work follows the headline. */
export const Headline = (props: ComponentProps<'h2'>) => (
  <>
    <h2 id="headline" className={styles['headline']} tabIndex={-1} {...props} />
    <Progress />
  </>
);

interface CaptionLineProps extends ComponentProps<typeof TermText> {
  readonly phrase: string | undefined;
}

/** Marks the glossary terms, and the words that name the caption's subject. */
export function CaptionLine({ text, phrase, precedingText = '', split }: CaptionLineProps) {
  const [before, marked, after] = splitAtPhrase(text, phrase, precedingText);
  const terms = (part: string, earlier = '') => (
    <TermText text={part} precedingText={`${precedingText} ${earlier}`} split={split} />
  );
  return (
    <>
      {terms(before)}
      {marked ? <mark>{terms(marked, before)}</mark> : null}
      {terms(after, before + marked)}
    </>
  );
}
