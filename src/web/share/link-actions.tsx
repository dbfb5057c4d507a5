import { Check, Copy, Download, QrCode as QrCodeIcon, Share2 } from 'lucide-react';
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { reachOf } from '../../scenario/files/reach.ts';
import { Button } from '../kit/button.tsx';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { isShortcut } from '../kit/key-press.ts';
import { fitsInQrCode, QrCode } from '../kit/qr-code.tsx';
import { useCopyField } from './clipboard.tsx';
import { saveStandalonePage } from './export/save-page.ts';
import type { PageSubject } from './outputs/saved-screen.ts';
import { SummaryPreview } from './outputs/summary-preview.tsx';
import styles from './share.module.css';
import { ScreenUserData } from './user-data.tsx';

interface LinkActionsProps {
  readonly link: string;
  /** The same content as a web page, which is offered if the link is not public. */
  readonly subject: PageSubject;
  readonly title: string;
  readonly description: string;
  /** Says what the link carries of the user's. */
  readonly includes: ReactNode;
  /** True if the link is short enough to type from the screen. */
  readonly isShort?: boolean;
  readonly moreButtons: ReactNode;
  readonly children?: ReactNode;
}

/** A link, with the ways to pass it on. */
export function LinkActions(props: LinkActionsProps) {
  const { link, subject, title, description, includes, isShort, moreButtons, children } = props;
  const { field, copy, isCopied } = useCopyField('Link', link);
  const [showsQrCode, setShowsQrCode] = useState(false);
  const isOnline = useAppState((state) => state.online);
  const reachesOthers = reachOf(link) !== 'computer';
  const toggleQrCode = (): void => setShowsQrCode(reachesOthers && !showsQrCode);
  useQrCodeShortcut(toggleQrCode);
  return (
    <div className={styles['link']} data-short={isShort}>
      {showsQrCode ? <LinkQrCode link={link} /> : null}
      {field}
      <p className={styles['opens']}>{description}</p>
      {includes}
      <div className={styles['actions']}>
        <Button
          kind="primary"
          icon={isCopied ? Check : Copy}
          autoFocus={isPanelOpening()}
          onClick={() => void copy(link)}
        >
          {isCopied ? 'Copied' : 'Copy link'}
        </Button>
        {reachesOthers ? (
          <>
            <Button
              icon={QrCodeIcon}
              title="QR code (S)"
              aria-pressed={showsQrCode}
              onClick={toggleQrCode}
            >
              QR code
            </Button>
            <NativeShareButton title={title} link={link} />
          </>
        ) : null}
        {showsQrCode ? null : moreButtons}
      </div>
      {subject === 'screen' && !showsQrCode ? <SummaryPreview link={link} /> : null}
      {showsQrCode ? null : <LocalLinkNotice {...props} />}
      {showsQrCode ? null : children}
      {reachesOthers && !isOnline ? (
        <p className={styles['note']}>
          <strong>Offline.</strong> You can still copy the link. It opens on any device that is
          online or has visited Redoscope before.
        </p>
      ) : null}
    </div>
  );
}

/** A button that appears later must not take the focus from a tab or a caption. */
export const isPanelOpening = (): boolean =>
  !document.activeElement?.closest('[role=dialog]:not(#course)');

/** Opens the operating system's share sheet. */
function NativeShareButton({ title, link }: { readonly title: string; readonly link: string }) {
  if (typeof navigator.share !== 'function') return null;
  const send = (): void => {
    // The promise rejects if the user dismisses the share sheet, which is not an error.
    navigator.share({ title: title || 'Redoscope', url: link }).catch(() => {});
  };
  return (
    <Button icon={Share2} onClick={send}>
      Send to…
    </Button>
  );
}

/** Returns null if anyone can open the link. */
export function describeReach(link: string): string | null {
  if (link.startsWith('#')) return 'This link has no web address.';
  return {
    public: null,
    network: 'Only devices on your network can open this link.',
    computer: 'Only this computer can open this link.',
  }[reachOf(link)];
}

/** Says who can open a link that is not public, and offers a file that anyone can open. */
function LocalLinkNotice({ link, subject, isShort }: LinkActionsProps) {
  const page = usePage();
  const reach = describeReach(link);
  if (reach === null) return null;
  return (
    <div className={styles['local']}>
      <p>
        <strong>{reach}</strong> Send others a web page, or have them paste the link into their own
        Redoscope.
      </p>
      {/* A short link leaves out the run behind the screen, but the page has it. */}
      {isShort ? <ScreenUserData /> : null}
      <Button icon={Download} onClick={() => void saveStandalonePage(page.app, subject)}>
        Save as a web page
      </Button>
    </div>
  );
}

function LinkQrCode({ link }: { readonly link: string }) {
  return (
    <>
      <div className={styles['qr']} role="img" aria-label="QR code of the link">
        <QrCode text={link} />
      </div>
      {fitsInQrCode(link) ? null : (
        <p className={styles['note']}>This link is too long for a QR code.</p>
      )}
    </>
  );
}

/** Calls `toggle` when the user presses S, the same key that opens the Share dialog. */
function useQrCodeShortcut(toggle: () => void): void {
  const singleKeys = useAppState((state) => state.settings.singleKeys);
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const { target, repeat } = event;
    const isTyping = target instanceof Element && target.matches(':read-write');
    if (isTyping || repeat || !(isShortcut(event, 'S') || isShortcut(event, 'Shift+S'))) return;
    event.preventDefault();
    toggle();
  });
  useEffect(() => {
    if (!singleKeys) return;
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    document.addEventListener('keydown', listener);
    return () => document.removeEventListener('keydown', listener);
  }, [singleKeys]);
}
