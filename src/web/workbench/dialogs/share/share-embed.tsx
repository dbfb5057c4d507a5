import { useState } from 'react';
import { findPublicBaseUrl } from '../../../../scenario/files/run-page.ts';
import { isPartialLink } from '../../../../scenario/links/link.ts';
import { elementCode, frameAddress, frameCode, type Wishes } from '../../../embed/embed-code.ts';
import { usePage } from '../../hooks/page.ts';
import { Button } from '../../kit/button.tsx';
import { CopyText, useCopying } from './copying.tsx';
import { Choice, Fold } from './rows.tsx';
import styles from './share.module.css';
import { TooLarge } from './share-link.tsx';

const SHOWS: readonly (readonly [Wishes['show'], string])[] = [
  ['controls', 'all controls'],
  ['steps', 'step buttons'],
  ['sentence', 'caption only'],
  ['picture', 'nothing'],
];

const THEMES: readonly (readonly [Wishes['theme'], string])[] = [
  ['system', 'match the system'],
  ['light', 'light'],
  ['dark', 'dark'],
];

const BEGINNINGS = [
  [false, 'paused'],
  [true, 'playing when visible'],
] as const;

/** An element needs a script; a frame does without. */
const CODES = { element: elementCode, frame: frameCode } as const;

/** The run for an article or a slide: a few choices, and the code to copy. */
export function ShareEmbed() {
  const { links } = usePage();
  const [wishes, setWishes] = useState<Wishes>({ show: 'controls', theme: 'system', plays: false });
  const [kind, setKind] = useState<keyof typeof CODES>('element');
  const copying = useCopying();
  const link = links.currentLink({ include: { look: false, rate: true, theme: false } });
  if (isPartialLink(link)) return <TooLarge />;
  const address = frameAddress(link, wishes);
  const copy = (snippetKind: keyof typeof CODES): void => {
    setKind(snippetKind);
    void copying.copy(CODES[snippetKind](link, wishes));
  };
  const buttonLabel = (snippetKind: keyof typeof CODES, otherwise: string): string =>
    copying.copied?.done && kind === snippetKind ? 'Copied' : otherwise;
  return (
    <>
      <CopyText label="Embed code" value={CODES[kind](link, wishes)} {...copying} />
      <Choice
        label="Below the picture"
        options={SHOWS}
        selected={wishes.show}
        choose={(show) => setWishes({ ...wishes, show })}
      />
      <Choice
        label="Starts"
        options={BEGINNINGS}
        selected={wishes.plays}
        choose={(plays) => setWishes({ ...wishes, plays })}
      />
      <Choice
        label="Theme"
        options={THEMES}
        selected={wishes.theme}
        choose={(theme) => setWishes({ ...wishes, theme })}
      />
      <Fold label="Preview">
        {/* A frame that went elsewhere by itself would be a step in the history. */}
        <div className={styles['embedded']}>
          <iframe key={address} src={address} title="Preview" />
        </div>
      </Fold>
      <div className={styles['acts']}>
        <Button kind="primary" onClick={() => copy('element')}>
          {buttonLabel('element', 'Copy code')}
        </Button>
        <Button onClick={() => copy('frame')}>{buttonLabel('frame', 'Copy as iframe')}</Button>
      </div>
      {findPublicBaseUrl(location.href) === null ? (
        <p className={styles['note']}>
          Only this computer can reach {location.host}. To embed this run for others, open it on a
          public Redoscope site first.
        </p>
      ) : null}
    </>
  );
}
