import { Share2 } from 'lucide-react';
import { useState } from 'react';
import type { LinkIncludeFlags } from '../../../../app/url/link.ts';
import { isPartialLink } from '../../../../scenario/links/link.ts';
import { saveFile } from '../../header/scenario-files.ts';
import { useApp, usePage, useSummary } from '../../hooks/page.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { CopyText, useCopying } from './copying.tsx';
import { LinkCode, useCodeKey } from './link-code.tsx';
import { LinkContents } from './link-contents.tsx';
import { Choice, Several, Written } from './rows.tsx';
import styles from './share.module.css';

/** `question`: as anybody finds it who comes to the question, by a link short enough to be read out. */
type Start = 'question' | 'paused' | 'playing' | 'beginning';

const STARTS: readonly (readonly [Start, string])[] = [
  ['question', 'this question'],
  ['paused', 'at this moment, paused'],
  ['playing', 'at this moment, playing'],
  ['beginning', 'from the beginning'],
];

const INCLUDES: readonly (readonly [keyof LinkIncludeFlags, string])[] = [
  ['look', 'view and selection'],
  ['rate', 'speed'],
  ['theme', 'theme'],
];

interface LinkExtras extends LinkIncludeFlags {
  readonly title: string;
}

const LONGEST_TITLE = 60;

/** The run as a link: everything is in it, nothing is kept anywhere else. */
export function ShareLink() {
  const { questions, links } = usePage();
  const [question] = useState(() => questions.shortUrlHash());
  const [start, setStart] = useState<Start>(question ? 'question' : 'paused');
  const [extras, setExtras] = useState<LinkExtras>({
    title: '',
    look: true,
    rate: true,
    theme: false,
  });
  const copying = useCopying();
  const [isCode, setCode] = useState(false);
  const turn = (): void => setCode(!isCode);
  useCodeKey(turn);
  const { title, ...include } = extras;
  const here = links.currentLink({
    title: title.trim(),
    start: start === 'question' ? 'paused' : start,
    include,
  });
  const link = start === 'question' ? here.replace(/#.*/s, question ?? '') : here;
  if (isPartialLink(link)) return <TooLarge />;
  return (
    <>
      {isCode ? <LinkCode link={link} /> : null}
      <CopyText label="Link" value={link} {...copying} />
      {isCode ? null : (
        <Choice
          label="Opens"
          options={STARTS.filter(([each]) => question || each !== 'question')}
          selected={start}
          choose={setStart}
        />
      )}
      {isCode || start === 'question' ? null : (
        <With link={link} start={start} extras={extras} onChange={setExtras} />
      )}
      <div className={styles['acts']}>
        <Button kind="primary" autoFocus onClick={() => void copying.copy(link)}>
          {copying.copied?.done ? 'Copied' : 'Copy link'}
        </Button>
        <Button keys="S" aria-pressed={isCode} onClick={turn}>
          Show QR code
        </Button>
        <SendOn title={title.trim()} link={link} />
      </div>
      <OnlyOnline />
    </>
  );
}

interface WithProps {
  readonly link: string;
  readonly start: Start;
  readonly extras: LinkExtras;
  onChange(extras: LinkExtras): void;
}

/** What the link tells besides the run. */
function With({ link, start, extras, onChange }: WithProps) {
  const { player } = usePage();
  const at = useSummary((summary) => summary.position);
  const title = extras.title.trim();
  return (
    <Several
      label="Include"
      options={INCLUDES}
      selected={extras}
      none="only the run"
      choose={(include) => onChange({ ...extras, ...include })}
    >
      <Written
        label="Title"
        placeholder="none"
        maxLength={LONGEST_TITLE}
        value={extras.title}
        write={(written) => onChange({ ...extras, title: written })}
      />
      <LinkContents
        link={link}
        run={player.run()}
        title={title}
        at={start === 'beginning' ? null : at}
        also={INCLUDES.filter(([part]) => extras[part]).map(([, label]) => label)}
      />
    </Several>
  );
}

/** What no link has room for goes as a file. */
export function TooLarge() {
  const page = usePage();
  return (
    <>
      <p className={styles['says']}>
        This run is too large for a link. Save it as a file, then drop the file on Redoscope to open
        it.
      </p>
      <div className={styles['acts']}>
        <Button kind="primary" autoFocus onClick={() => saveFile(page)}>
          Save this run as a file
        </Button>
      </div>
    </>
  );
}

/** The system's own way of sending something on, where there is one. */
function SendOn({ title, link }: { readonly title: string; readonly link: string }) {
  if (typeof navigator.share !== 'function') return null;
  const send = (): void => {
    // Whoever closes the system's sheet has changed their mind.
    navigator.share({ title: title || 'Redoscope', url: link }).catch(() => {});
  };
  return <IconButton kind="plain" label="Share with another app" icon={Share2} onClick={send} />;
}

/** Everything else works as before; only who is sent the link needs the page. */
function OnlyOnline() {
  const online = useApp((state) => state.online);
  return online ? null : (
    <p className={styles['note']}>
      <strong>Offline.</strong> You can still copy the link. It opens on any device that is online
      or has visited Redoscope before.
    </p>
  );
}
