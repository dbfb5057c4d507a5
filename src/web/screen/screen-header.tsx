import { type MouseEvent, type PropsWithChildren, useCallback } from 'react';
import { HOME_FRAGMENT } from '../../app/url/fragment.ts';
import { questionFragment } from '../../lessons/questions/names.ts';
import styles from '../frame/frame.module.css';
import { ALL_TOOLS_BUTTON_ID, followInApp, LOGO, TAGLINE } from '../frame/header.ts';
import { usePage } from '../kit/hooks/page.ts';
import { Icon } from './icon.tsx';

const LINKS = { Home: HOME_FRAGMENT, Incidents: questionFragment('incidents') };

/** The screen to which the header leads back. */
export type BackLink = keyof typeof LINKS;

/** The controls have an `aria-label` because their visible labels are hidden on phones. */
export function ScreenHeader({
  back,
  children,
}: PropsWithChildren<{ readonly back: BackLink | undefined }>) {
  const { headerActions, createEmbedHeader } = usePage();
  if (createEmbedHeader) return <EmbedHeader create={createEmbedHeader} />;
  const follow = (event: MouseEvent): void =>
    followInApp(event.nativeEvent, event.currentTarget, headerActions);
  const link = back ?? 'Incidents';
  return (
    <header id="header" tabIndex={-1} className={styles['header']}>
      <BrandLink />
      {children}
      <a className={styles['button']} href={LINKS[link]} aria-label={link} onClick={follow}>
        <Icon name={back ? 'back' : 'incidents'} />
        <span>{link}</span>
      </a>
      <ShareButton />
      <button
        type="button"
        id={ALL_TOOLS_BUTTON_ID}
        className={styles['button']}
        aria-label="All tools"
        onClick={() => headerActions.openTools()}
      >
        <Icon name="tools" />
        <span>All tools</span>
      </button>
    </header>
  );
}

/**
 * Mounts an embed's header. The small player uses the same header, so it is built without React.
 */
function EmbedHeader({ create }: { create(): HTMLElement }) {
  const mount = useCallback(
    (element: HTMLElement | null) => element?.replaceChildren(create()),
    [create],
  );
  return <div ref={mount} />;
}

export function BrandLink() {
  const { headerActions } = usePage();
  return (
    <a
      className={styles['brand']}
      href={HOME_FRAGMENT}
      title="Home"
      onClick={(event) => followInApp(event.nativeEvent, event.currentTarget, headerActions)}
    >
      <svg viewBox={LOGO.viewBox} aria-hidden="true">
        <path d={LOGO.lit.join('')} />
        <path d={LOGO.unlit.join('')} />
      </svg>
      <h1>Redoscope</h1>
      <p className={styles['tagline']}>{TAGLINE}</p>
    </a>
  );
}

export function ShareButton() {
  const { headerActions } = usePage();
  return (
    <button
      type="button"
      className={styles['button']}
      aria-label="Share"
      aria-haspopup="dialog"
      onClick={headerActions.share}
    >
      <Icon name="share" />
      <span>Share</span>
    </button>
  );
}
