import { type ComponentProps, useContext, useLayoutEffect, useRef } from 'react';
import styles from '../frame/caption.module.css';
import { formatPlace, resetCaptionScroll } from '../frame/caption.ts';
import { classNames } from '../kit/class-names.ts';
import { useIsEmbedded } from '../kit/hooks/page.ts';
import { PlaceContext } from './screen-frame.tsx';

interface ScreenCaptionProps extends Omit<ComponentProps<'section'>, 'ref'> {
  /** The caption scrolls back to its start whenever this changes. */
  readonly scrollKey: string;
}

/** The caption's cell of a `PictureFrame`. Its first line says where the reader is. */
export function ScreenCaption({ scrollKey, className, children, ...rest }: ScreenCaptionProps) {
  const place = useContext(PlaceContext);
  const isEmbedded = useIsEmbedded();
  const root = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the children's text.
  useLayoutEffect(() => {
    if (root.current) resetCaptionScroll(root.current);
  }, [scrollKey]);
  return (
    <section
      ref={root}
      data-frame="caption"
      className={classNames(styles['caption'], className)}
      {...rest}
    >
      <p className={styles['eyebrow']} data-in-header={!isEmbedded || undefined}>
        {isEmbedded ? place.title : formatPlace(place)}
      </p>
      {children}
    </section>
  );
}
