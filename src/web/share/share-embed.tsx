import { type ReactNode, useMemo, useState } from 'react';
import { isSqlScreen } from '../../app/store/navigation/screen.ts';
import { fragmentOf, withoutFragment } from '../../app/url/fragment.ts';
import { isPartialLink } from '../../scenario/links/link.ts';
import { hasActs } from '../../scenario/run.ts';
import {
  customElementEmbedCode,
  type EmbedCodeOptions,
  iframeEmbedCode,
  iframeUrl,
  LESSON_HEIGHT_PX,
  TALL_LESSON_HEIGHT_PX,
  TOUR_HEIGHT_PX,
} from '../embed/embed-code.ts';
import { hasEmbeddableLesson, unsupportedMoments } from '../embed/embed-support.ts';
import { Button } from '../kit/button.tsx';
import { useAppState, usePage, useRunSummary } from '../kit/hooks/page.ts';
import { useCopyField } from './clipboard.tsx';
import { DisclosureRow, SelectRow } from './form-rows.tsx';
import { describeReach } from './link-actions.tsx';
import { embedLinks } from './outputs/embed-links.ts';
import styles from './share.module.css';
import { LinkTooLargeNotice, type ShareLinkTabProps } from './share-link.tsx';
import type { SharedTour } from './tours/share-subject.tsx';
import { LinkUserData, TourUserData } from './user-data.tsx';

const SHOW_OPTIONS: readonly (readonly [EmbedCodeOptions['show'], string])[] = [
  ['controls', 'all controls'],
  ['steps', 'step buttons'],
  ['sentence', 'caption only'],
  ['picture', 'nothing'],
];

const THEMES: readonly (readonly [EmbedCodeOptions['theme'], string])[] = [
  ['system', 'match the system'],
  ['light', 'light'],
  ['dark', 'dark'],
];

const AUTOPLAY_OPTIONS = [
  [false, 'paused'],
  [true, 'playing when visible'],
] as const;

/** The custom element needs a script on the host page. The iframe does not. */
const SNIPPET_BUILDERS = { element: customElementEmbedCode, frame: iframeEmbedCode } as const;

const partsOf = (isOwn: boolean) =>
  [
    ['start', isOwn ? 'a new run with SQL' : 'this lesson, from its start'],
    ['moment', isOwn ? 'this run with SQL' : 'this lesson, from this moment'],
    ['run', 'only the run'],
  ] as const;

/** The Embed tab. Generates the HTML that embeds a run, a lesson or a tour in an article or a slide. */
export const ShareEmbedTab = ({ shared }: ShareLinkTabProps) =>
  shared ? <TourEmbed {...shared} /> : <ScreenEmbed />;

function TourEmbed({ tour, link }: SharedTour) {
  const unsupported = useMemo(() => unsupportedMoments(tour), [tour]);
  const hasLesson = useMemo(() => hasEmbeddableLesson(tour), [tour]);
  if (!link.ok) return <p>{link.problem}</p>;
  return (
    <EmbedForm
      link={link.value}
      includes={<TourUserData tour={tour} />}
      heightPx={hasLesson ? TOUR_HEIGHT_PX : undefined}
    >
      {unsupported.length > 0 ? (
        <div className={styles['note']}>
          <p id="unsupported-moments">
            An embed cannot show these moments, and links to the full app instead:
          </p>
          <ul aria-labelledby="unsupported-moments">
            {unsupported.map(({ number, screen }) => (
              <li key={number}>{`Moment ${number}: ${screen}`}</li>
            ))}
          </ul>
        </div>
      ) : null}
    </EmbedForm>
  );
}

function ScreenEmbed() {
  const { links, player } = usePage();
  const isTall = useAppState(({ screen }) => ['practice', 'log', 'incident'].includes(screen.kind));
  const lessonHeightPx = isTall ? TALL_LESSON_HEIGHT_PX : LESSON_HEIGHT_PX;
  // A step or a seek can end after the panel opens, and the code must follow it.
  useRunSummary((summary) => summary.position);
  const isOwn = useAppState(({ screen }) => isSqlScreen(screen));
  // “Try your own” has no lesson to start again, so it is embedded with what the user did.
  const hasOwnRun = isOwn && hasActs(player.run());
  const [chosen, choose] = useState<keyof ReturnType<typeof embedLinks>>(
    hasOwnRun ? 'moment' : 'start',
  );
  const linkOf = embedLinks(links);
  const parts = partsOf(isOwn).filter(([name]) => linkOf[name]);
  const part = linkOf[chosen] ? chosen : (parts[0]?.[0] ?? 'run');
  const link = linkOf[part] ?? '';
  const choice = parts.length > 1 && (
    <SelectRow label="Shows" options={parts} selected={part} onChange={choose} />
  );
  if (isPartialLink(link))
    return (
      <>
        <LinkTooLargeNotice />
        {choice}
      </>
    );
  const isRun = part === 'run';
  return (
    <EmbedForm
      link={link}
      includes={<LinkUserData link={link} />}
      isRun={isRun}
      heightPx={isRun ? undefined : lessonHeightPx}
    >
      {choice}
    </EmbedForm>
  );
}

const DEFAULT_OPTIONS: EmbedCodeOptions = { show: 'controls', theme: 'system', autoplay: false };

interface EmbedFormProps {
  readonly link: string;
  /** True for a single run on the sandbox, which has more options. */
  readonly isRun?: boolean;
  readonly heightPx: number | undefined;
  /** Says what the code carries of the user's. */
  readonly includes: ReactNode;
  readonly children: ReactNode;
}

function EmbedForm({ link, isRun, heightPx, includes, children }: EmbedFormProps) {
  const [chosen, setOptions] = useState(DEFAULT_OPTIONS);
  const options = isRun ? chosen : { ...DEFAULT_OPTIONS, theme: chosen.theme, heightPx };
  const [kind, setKind] = useState<keyof typeof SNIPPET_BUILDERS>('element');
  const clipboard = useCopyField('Embed code', SNIPPET_BUILDERS[kind](link, options));
  // The page may frame only its own site.
  const frameUrl = iframeUrl(withoutFragment(location.href) + fragmentOf(link), options);
  const reach = describeReach(link);
  const copy = (snippetKind: keyof typeof SNIPPET_BUILDERS): void => {
    setKind(snippetKind);
    void clipboard.copy(SNIPPET_BUILDERS[snippetKind](link, options));
  };
  const buttonLabel = (snippetKind: keyof typeof SNIPPET_BUILDERS, defaultLabel: string): string =>
    clipboard.isCopied && kind === snippetKind ? 'Copied' : defaultLabel;
  return (
    <>
      {clipboard.field}
      {children}
      {isRun ? (
        <>
          <SelectRow
            label="Below the picture"
            options={SHOW_OPTIONS}
            selected={options.show}
            onChange={(show) => setOptions({ ...options, show })}
          />
          <SelectRow
            label="Starts"
            options={AUTOPLAY_OPTIONS}
            selected={options.autoplay}
            onChange={(autoplay) => setOptions({ ...options, autoplay })}
          />
        </>
      ) : null}
      <SelectRow
        label="Theme"
        options={THEMES}
        selected={options.theme}
        onChange={(theme) => setOptions({ ...chosen, theme })}
      />
      <DisclosureRow label="Preview">
        {/* Remount the iframe when its URL changes, because navigating it would add a browser history entry. */}
        <div className={styles['embedded']} style={{ blockSize: heightPx && heightPx / 2 }}>
          <iframe key={frameUrl} src={frameUrl} title="Preview" />
        </div>
      </DisclosureRow>
      {includes}
      <div className={styles['actions']}>
        <Button kind="primary" onClick={() => copy('element')}>
          {buttonLabel('element', 'Copy code')}
        </Button>
        <Button onClick={() => copy('frame')}>{buttonLabel('frame', 'Copy as iframe')}</Button>
      </div>
      {reach ? (
        <p className={styles['note']}>
          {reach} To embed it for others, paste it into a public Redoscope site first.
        </p>
      ) : null}
    </>
  );
}
