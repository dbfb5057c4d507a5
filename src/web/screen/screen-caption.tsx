import { useContext } from 'react';
import styles from '../frame/caption.module.css';
import { Caption, type CaptionProps, Eyebrow } from '../frame/caption-cell.tsx';
import { useIsEmbedded } from '../kit/hooks/page.ts';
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
