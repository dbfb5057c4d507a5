import { type ComponentProps, useContext } from 'react';
import styles from '../frame/caption.module.css';
import { Caption, type CaptionProps, Eyebrow, Headline } from '../frame/caption-cell.tsx';
import { useIsEmbedded } from '../kit/hooks/page.ts';
import { TermText } from '../kit/term-text.tsx';
import { PlaceContext } from './screen-frame.tsx';

/** The caption of a `PictureFrame`. Its first line says where the reader is. */
export function ScreenCaption({ children, ...rest }: CaptionProps) {
  const place = useContext(PlaceContext);
  return (
    <Caption {...rest}>
      {useIsEmbedded() ? (
        <p className={styles['eyebrow']}>{place.title}</p>
      ) : (
        <Eyebrow place={place} />
      )}
      {children}
    </Caption>
  );
}

interface LessonTextProps extends ComponentProps<'h2'> {
  readonly headline: string;
  readonly detail: string;
}

export const LessonText = ({ headline, detail, ...heading }: LessonTextProps) => (
  <>
    <Headline {...heading}>
      <TermText text={headline} />
    </Headline>
    <p id="detail" className={styles['detail']}>
      <TermText text={detail} precedingText={headline} />
    </p>
  </>
);
