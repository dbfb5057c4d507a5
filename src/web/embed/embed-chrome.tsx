import { type PropsWithChildren, type SyntheticEvent, useState } from 'react';
import { buttonClass } from '../frame/button-class.ts';
import { HeaderRegion } from '../frame/header.tsx';
import { classNames } from '../kit/class-names.ts';
import { Icon } from '../kit/icon.tsx';
import styles from './embed.module.css';

interface LinkProps {
  /** Called again on each focus or click, so that the URL reflects the current position. */
  getLink(): string;
}

export function OpenInAppLink({
  getLink,
  children = 'Open in Redoscope',
}: PropsWithChildren<LinkProps>) {
  const [firstLink] = useState(getLink);
  const refresh = ({ currentTarget }: SyntheticEvent<HTMLAnchorElement>): void => {
    currentTarget.href = getLink();
  };
  return (
    <a
      className={styles['appLink']}
      href={firstLink}
      target="_blank"
      rel="noopener"
      title="Opens in a new tab"
      onPointerDown={refresh}
      onFocus={refresh}
      onClick={refresh}
    >
      <span>{children}</span>
      <Icon name="external" />
    </a>
  );
}

export const NEEDS_APP_TEXT = 'This moment needs the full app.';

interface NeedsAppProps extends LinkProps {
  readonly message?: string | undefined;
  readonly goBack?: (() => void) | undefined;
}

/** Takes the place of a screen that an embed cannot show. */
export const NeedsAppNotice = ({ getLink, message = NEEDS_APP_TEXT, goBack }: NeedsAppProps) => (
  <section className={styles['needsApp']} aria-label="Moment">
    <p role="alert">{message}</p>
    <OpenInAppLink getLink={getLink} />
    {goBack ? (
      <button type="button" className={buttonClass('line', styles['action'])} onClick={goBack}>
        Back to the lesson
      </button>
    ) : null}
  </section>
);

interface EmbedHeaderProps extends PropsWithChildren<LinkProps> {
  /** What is wrong with the embed's URL. */
  readonly problems: readonly string[];
  /** True if the header is all that the embed can show. */
  readonly isAlone?: boolean;
}

export const EmbedHeader = ({ problems, getLink, isAlone, children }: EmbedHeaderProps) => (
  <HeaderRegion className={classNames(styles['header'], isAlone && styles['errorOnly'])}>
    <OpenInAppLink getLink={getLink} />
    {problems.length > 0 ? (
      <div className={styles['problems']} role="alert">
        {[...new Set(problems)].map((problem) => (
          <div key={problem}>{problem}</div>
        ))}
      </div>
    ) : null}
    {children}
  </HeaderRegion>
);

/** Returns the one header that all screens of an embedded lesson show. */
export const bindEmbedHeader = (props: EmbedHeaderProps) => (own: PropsWithChildren) => (
  <EmbedHeader {...props} {...own} />
);
