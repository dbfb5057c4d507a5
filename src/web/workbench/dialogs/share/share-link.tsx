import { Check, Copy, QrCode, Share2 } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { AppServices } from '../../../../app/app.ts';
import { isPartialLink } from '../../../../scenario/links/link.ts';
import { Button } from '../../../kit/button.tsx';
import { useAppState, usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { downloadRunFile } from '../../header/scenario-files.ts';
import { CopyField, useClipboard } from './clipboard.tsx';
import { defaultLinkStart, describeLink, type LinkStart } from './link-description.ts';
import { type LinkExtras, LinkOptions } from './link-options.tsx';
import { LinkQrCode, useQrCodeShortcut } from './link-qr-code.tsx';
import styles from './share.module.css';

function buildLink(
  { links, questions }: AppServices,
  start: LinkStart,
  { title, ...include }: LinkExtras,
): string {
  if (start !== 'screen') return links.currentLink({ title: title.trim(), start, include });
  return links.currentLink().replace(/#.*/s, (hash) => questions.shortUrlHash() ?? hash);
}

export interface ShareLinkTabProps {
  /** True once the user has asked for more options. */
  readonly isExpanded: boolean;
  onExpand(): void;
}

/** The link and its options. The link encodes the entire run, so nothing is stored on a server. */
export function ShareLinkTab({ isExpanded, onExpand }: ShareLinkTabProps) {
  const page = usePage();
  // A step or a seek can end after the panel opens, and the link must follow it.
  useRunSummary((summary) => summary.position);
  const [chosenStart, setStart] = useState<LinkStart | null>(null);
  const start = chosenStart ?? defaultLinkStart(page);
  const [extras, setExtras] = useState<LinkExtras>({
    title: page.store.getState().linkTitle,
    view: true,
    rate: true,
    theme: false,
  });
  const clipboard = useClipboard();
  const [showsQrCode, setShowsQrCode] = useState(false);
  const toggleQrCode = (): void => setShowsQrCode(!showsQrCode);
  useQrCodeShortcut(toggleQrCode);
  const link = buildLink(page, start, extras);
  const moreOptions = isExpanded ? null : (
    <Button kind="quiet" className={styles['more']} onClick={onExpand}>
      More options
    </Button>
  );
  if (isPartialLink(link)) return <LinkTooLargeNotice>{moreOptions}</LinkTooLargeNotice>;
  const isCopied = clipboard.lastCopy?.succeeded && clipboard.lastCopy.text === link;
  return (
    <div className={styles['link']} data-short={start === 'screen'}>
      {showsQrCode ? <LinkQrCode link={link} /> : null}
      <CopyField label="Link" value={link} {...clipboard} />
      <p className={styles['opens']}>{describeLink(page, start)}</p>
      <div className={styles['actions']}>
        <Button
          kind="primary"
          icon={isCopied ? Check : Copy}
          autoFocus={!isExpanded}
          onClick={() => void clipboard.copy(link)}
        >
          {isCopied ? 'Copied' : 'Copy link'}
        </Button>
        <Button icon={QrCode} title="QR code (S)" aria-pressed={showsQrCode} onClick={toggleQrCode}>
          QR code
        </Button>
        <NativeShareButton title={extras.title.trim()} link={link} />
        {showsQrCode ? null : moreOptions}
      </div>
      {isExpanded && !showsQrCode ? (
        <LinkOptions {...{ link, start, extras }} onStartChange={setStart} onChange={setExtras} />
      ) : null}
      <OfflineNotice />
    </div>
  );
}

/** Offers a file download for a run that is too large for a link. */
export function LinkTooLargeNotice({ children }: { readonly children?: ReactNode }) {
  const page = usePage();
  return (
    <>
      <p className={styles['description']}>
        This run is too large for a link. Save it as a file, then drop the file on Redoscope to open
        it.
      </p>
      <div className={styles['actions']}>
        <Button kind="primary" autoFocus onClick={() => downloadRunFile(page)}>
          Save this run as a file
        </Button>
        {children}
      </div>
    </>
  );
}

/**
 * Opens the operating system's share sheet. Renders nothing if the Web Share API is unavailable.
 */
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

/**
 * Explains that sharing still works offline. Only the recipient needs to be able to load the app.
 */
function OfflineNotice() {
  const online = useAppState((state) => state.online);
  return online ? null : (
    <p className={styles['note']}>
      <strong>Offline.</strong> You can still copy the link. It opens on any device that is online
      or has visited Redoscope before.
    </p>
  );
}
