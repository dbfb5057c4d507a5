import type { ComponentProps, MouseEvent, ReactNode } from 'react';
import type { HeaderActions } from '../../app/sandbox/header-actions.ts';
import { HOME_FRAGMENT } from '../../app/url/fragment.ts';
import type { DomIconName } from '../../graphics/host/dom.ts';
import { hexagonLogoPaths } from '../../graphics/scene/drawing/hexagon.ts';
import { Icon } from '../kit/icon.tsx';
import { MAIN_BUTTON_ID } from './bar.ts';
import { FrameButton } from './frame-button.tsx';
import styles from './header.module.css';
import type { Place } from './place.ts';

/** Every way to `leadTo('replicas')` has this name. */
export const COMPARE_REPLICAS_LABEL = 'See MySQL’s replica';

/** The element ID of the button that adds or removes the tools. */
export const ALL_TOOLS_BUTTON_ID = 'all-tools';

const LOGO = hexagonLogoPaths(['a', 'b', 'c', 'd']);

const logo = (
  <>
    <svg viewBox={LOGO.viewBox} aria-hidden="true">
      <path d={LOGO.lit.join('')} />
      <path d={LOGO.unlit.join('')} />
    </svg>
    <h1>Redoscope</h1>
  </>
);

/** The link opens through the router, which may have to load and record the sandbox before that. */
function HomeLink({ actions }: { readonly actions: HeaderActions }) {
  const open = (click: MouseEvent): void => {
    if (click.ctrlKey || click.metaKey || click.shiftKey || click.altKey) return;
    click.preventDefault();
    actions.openLink(HOME_FRAGMENT);
  };
  return (
    <a className={styles['brand']} href={HOME_FRAGMENT} title="Home" onClick={open}>
      {logo}
    </a>
  );
}

const PlaceName = ({ section, title }: Place) => (
  <p className={styles['place']}>
    <span className={styles['section']}>{section}</span>{' '}
    <span className={styles['title']}>{title}</span>
  </p>
);

interface ItemProps extends ComponentProps<'button'> {
  readonly label: string;
  readonly icon: DomIconName;
}

/** An item has an `aria-label` because its visible label is hidden on phones. */
const Item = ({ label, icon, ...rest }: ItemProps) => (
  <FrameButton kind="plain" className={styles['item']} aria-label={label} {...rest}>
    <Icon name={icon} />
    <span>{label}</span>
  </FrameButton>
);

const ShareItem = ({ actions }: { readonly actions: HeaderActions }) => (
  <Item label="Share" icon="share" aria-haspopup="dialog" onClick={() => actions.share()} />
);

/** Leads past the picture's many buttons. It is not a link, because the URL's fragment holds the run. */
function SkipButton() {
  const skip = (): void =>
    [MAIN_BUTTON_ID, 'tour', 'stage']
      .map((id) => document.getElementById(id))
      .find((element) => element?.offsetHeight)
      ?.focus();
  return (
    <FrameButton className={styles['skip']} data-skip onClick={skip}>
      Skip to the controls
    </FrameButton>
  );
}

/** The landmark of every screen's header. */
export const HeaderRegion = (props: ComponentProps<'header'>) => (
  <header id="header" tabIndex={-1} data-frame="header" {...props} />
);

interface HeaderProps {
  readonly place: Place;
  readonly actions: HeaderActions;
  /** Follows the logo. */
  readonly views?: ReactNode;
  readonly toolsLabel?: string;
  /** Precedes the way to the contents. */
  readonly children?: ReactNode;
}

export const Header = ({ place, actions, views, toolsLabel, children }: HeaderProps) => (
  <HeaderRegion className={styles['header']}>
    <SkipButton />
    <HomeLink actions={actions} />
    {views}
    <PlaceName {...place} />
    {children}
    <Item
      data-questions
      label="Contents"
      icon="list"
      aria-haspopup="dialog"
      onClick={() => actions.openQuestions()}
    />
    <ShareItem actions={actions} />
    <Item
      id={ALL_TOOLS_BUTTON_ID}
      label={toolsLabel ?? 'All tools'}
      icon="tools"
      onClick={() => actions.openTools()}
    />
  </HeaderRegion>
);

/** The contents cover a screen, whose own header keeps the landmark and the IDs. */
export const ContentsHeader = ({
  actions,
  onClose,
}: {
  actions: HeaderActions;
  onClose(): void;
}) => (
  <div className={styles['header']} data-frame="header">
    <HomeLink actions={actions} />
    <PlaceName title="Contents" />
    <Item data-questions label="Close" icon="close" onClick={() => onClose()} />
    <ShareItem actions={actions} />
    <Item label="All tools" icon="tools" onClick={() => actions.openTools()} />
  </div>
);

/** A saved run has no other screens to lead to. */
export const BareHeader = ({ place, children }: Pick<HeaderProps, 'place' | 'children'>) => (
  <HeaderRegion className={styles['header']}>
    <div className={styles['brand']}>{logo}</div>
    <PlaceName {...place} />
    {children}
  </HeaderRegion>
);
