import { Share2 } from 'lucide-react';
import { useState } from 'react';
import type { LinkIncludeFlags } from '../../../../app/url/link-sync.ts';
import { isPartialLink } from '../../../../scenario/links/link.ts';
import { downloadRunFile } from '../../header/scenario-files.ts';
import { useAppState, usePage, useRunSummary } from '../../hooks/page.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { CopyField, useClipboard } from './clipboard.tsx';
import { CheckboxGroupRow, SelectRow, TextInputRow } from './form-rows.tsx';
import { LinkContents } from './link-contents.tsx';
import { LinkQrCode, useQrCodeShortcut } from './link-qr-code.tsx';
import styles from './share.module.css';

/**
 * Where a link starts. 'question' opens the current landing page question in its initial state,
 * with a link short enough to read aloud.
 */
type LinkStart = 'question' | 'paused' | 'playing' | 'beginning';

const START_OPTIONS: readonly (readonly [LinkStart, string])[] = [
  ['question', 'this question'],
  ['paused', 'at this moment, paused'],
  ['playing', 'at this moment, playing'],
  ['beginning', 'from the beginning'],
];

const INCLUDE_OPTIONS: readonly (readonly [keyof LinkIncludeFlags, string])[] = [
  ['view', 'view and selection'],
  ['rate', 'speed'],
  ['theme', 'theme'],
];

interface LinkExtras extends LinkIncludeFlags {
  readonly title: string;
}

const MAX_TITLE_LENGTH = 60;

/** The Link tab. The link encodes the entire run, so nothing is stored on a server. */
export function ShareLinkTab() {
  const { questions, links } = usePage();
  const [question] = useState(() => questions.shortUrlHash());
  const [start, setStart] = useState<LinkStart>(question ? 'question' : 'paused');
  const [extras, setExtras] = useState<LinkExtras>({
    title: '',
    view: true,
    rate: true,
    theme: false,
  });
  const clipboard = useClipboard();
  const [showsQrCode, setShowsQrCode] = useState(false);
  const toggleQrCode = (): void => setShowsQrCode(!showsQrCode);
  useQrCodeShortcut(toggleQrCode);
  const { title, ...include } = extras;
  const currentLink = links.currentLink({
    title: title.trim(),
    start: start === 'question' ? 'paused' : start,
    include,
  });
  const link = start === 'question' ? currentLink.replace(/#.*/s, question ?? '') : currentLink;
  if (isPartialLink(link)) return <LinkTooLargeNotice />;
  return (
    <>
      {showsQrCode ? <LinkQrCode link={link} /> : null}
      <CopyField label="Link" value={link} {...clipboard} />
      {showsQrCode ? null : (
        <SelectRow
          label="Opens"
          options={START_OPTIONS.filter(([each]) => question || each !== 'question')}
          selected={start}
          onChange={setStart}
        />
      )}
      {showsQrCode || start === 'question' ? null : (
        <LinkExtrasRow link={link} start={start} extras={extras} onChange={setExtras} />
      )}
      <div className={styles['actions']}>
        <Button kind="primary" autoFocus onClick={() => void clipboard.copy(link)}>
          {clipboard.lastCopy?.succeeded ? 'Copied' : 'Copy link'}
        </Button>
        <Button shortcut="S" aria-pressed={showsQrCode} onClick={toggleQrCode}>
          Show QR code
        </Button>
        <NativeShareButton title={title.trim()} link={link} />
      </div>
      <OfflineNotice />
    </>
  );
}

interface LinkExtrasRowProps {
  readonly link: string;
  readonly start: LinkStart;
  readonly extras: LinkExtras;
  onChange(extras: LinkExtras): void;
}

/** Lets the user choose what the link includes besides the run. */
function LinkExtrasRow({ link, start, extras, onChange }: LinkExtrasRowProps) {
  const { player } = usePage();
  const at = useRunSummary((summary) => summary.position);
  const title = extras.title.trim();
  return (
    <CheckboxGroupRow
      label="Include"
      options={INCLUDE_OPTIONS}
      selected={extras}
      emptyText="only the run"
      onChange={(include) => onChange({ ...extras, ...include })}
    >
      <TextInputRow
        label="Title"
        placeholder="none"
        maxLength={MAX_TITLE_LENGTH}
        value={extras.title}
        onChange={(text) => onChange({ ...extras, title: text })}
      />
      <LinkContents
        link={link}
        run={player.run()}
        title={title}
        at={start === 'beginning' ? null : at}
        extras={INCLUDE_OPTIONS.filter(([part]) => extras[part]).map(([, label]) => label)}
      />
    </CheckboxGroupRow>
  );
}

/** Offers a file download for a run that is too large for a link. */
export function LinkTooLargeNotice() {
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
  return <IconButton kind="plain" label="Share with another app" icon={Share2} onClick={send} />;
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
