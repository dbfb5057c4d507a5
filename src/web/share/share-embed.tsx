import { type ReactNode, useMemo, useState } from 'react';
import { withoutFragment } from '../../app/url/fragment.ts';
import { formatRoute, parseRoute, type Route } from '../../app/url/route.ts';
import { findPublicBaseUrl } from '../../scenario/files/run-page.ts';
import { isPartialLink } from '../../scenario/links/link.ts';
import {
  customElementEmbedCode,
  type EmbedCodeOptions,
  iframeEmbedCode,
  iframeUrl,
  LESSON_HEIGHT_PX,
  TALL_LESSON_HEIGHT_PX,
  TOUR_HEIGHT_PX,
} from '../embed/embed-code.ts';
import {
  hasEmbeddableLesson,
  isEmbeddableLesson,
  unsupportedMoments,
} from '../embed/embed-support.ts';
import { Button } from '../kit/button.tsx';
import { useAppState, usePage, useRunSummary } from '../kit/hooks/page.ts';
import { CopyField, useClipboard } from './clipboard.tsx';
import { DisclosureRow, SelectRow } from './form-rows.tsx';
import styles from './share.module.css';
import { LinkTooLargeNotice, type ShareLinkTabProps } from './share-link.tsx';
import type { SharedTour } from './tour/share-subject.tsx';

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

const LESSON_PARTS = [
  ['start', 'this lesson, from its start'],
  ['moment', 'this lesson, from this moment'],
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
    <EmbedForm link={link.value} heightPx={hasLesson ? TOUR_HEIGHT_PX : undefined}>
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

/** Returns the fragment that opens a route's lesson from its start, or null if it has none. */
function lessonStartOf(route: Route): string | null {
  if (route.kind === 'lesson' && route.practice)
    return formatRoute({ ...route, practice: { ...route.practice, answer: null, step: 0 } });
  if (route.kind === 'lesson' && route.screen.lesson === 'log')
    return formatRoute(route).replace(/&answer=[^&]*/, '');
  if (route.kind === 'invalid' || route.screen.kind === 'workbench') return null;
  const start: Route = { kind: 'lesson', screen: route.screen, isPresenting: false };
  return isEmbeddableLesson(start) ? formatRoute(start) : null;
}

function ScreenEmbed() {
  const { links } = usePage();
  const isTall = useAppState(({ screen }) => ['practice', 'log', 'incident'].includes(screen.kind));
  const lessonHeightPx = isTall ? TALL_LESSON_HEIGHT_PX : LESSON_HEIGHT_PX;
  // A step or a seek can end after the panel opens, and the code must follow it.
  useRunSummary((summary) => summary.position);
  const [chosen, choose] = useState<(typeof LESSON_PARTS)[number][0]>('start');
  const moment = links.currentLink({ title: '' });
  const route = parseRoute(moment);
  const start = route && lessonStartOf(route);
  const linkOf = {
    start: start && withoutFragment(moment) + start,
    moment: route && isEmbeddableLesson(route) ? moment : null,
    run: links.currentLink({ include: { view: false, rate: true, theme: false } }),
  };
  const parts = LESSON_PARTS.filter(([name]) => linkOf[name]);
  const part = linkOf[chosen] ? chosen : (parts[0]?.[0] ?? 'run');
  const link = linkOf[part] || linkOf.run;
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
    <EmbedForm link={link} isRun={isRun} heightPx={isRun ? undefined : lessonHeightPx}>
      {choice}
    </EmbedForm>
  );
}

const DEFAULT_OPTIONS: EmbedCodeOptions = { show: 'controls', theme: 'system', autoplay: false };

interface EmbedFormProps {
  readonly link: string;
  /** True for a single run on the small player, which has more options. */
  readonly isRun?: boolean;
  readonly heightPx: number | undefined;
  readonly children: ReactNode;
}

function EmbedForm({ link, isRun, heightPx, children }: EmbedFormProps) {
  const [chosen, setOptions] = useState(DEFAULT_OPTIONS);
  const options = isRun ? chosen : { ...DEFAULT_OPTIONS, theme: chosen.theme, heightPx };
  const [kind, setKind] = useState<keyof typeof SNIPPET_BUILDERS>('element');
  const clipboard = useClipboard();
  const frameUrl = iframeUrl(link, options);
  const copy = (snippetKind: keyof typeof SNIPPET_BUILDERS): void => {
    setKind(snippetKind);
    void clipboard.copy(SNIPPET_BUILDERS[snippetKind](link, options));
  };
  const buttonLabel = (snippetKind: keyof typeof SNIPPET_BUILDERS, defaultLabel: string): string =>
    clipboard.lastCopy?.succeeded && kind === snippetKind ? 'Copied' : defaultLabel;
  return (
    <>
      <CopyField label="Embed code" value={SNIPPET_BUILDERS[kind](link, options)} {...clipboard} />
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
      <div className={styles['actions']}>
        <Button kind="primary" onClick={() => copy('element')}>
          {buttonLabel('element', 'Copy code')}
        </Button>
        <Button onClick={() => copy('frame')}>{buttonLabel('frame', 'Copy as iframe')}</Button>
      </div>
      {findPublicBaseUrl(location.href) === null ? (
        <p className={styles['note']}>
          Only this computer can reach {location.host}. To embed this for others, open it on a
          public Redoscope site first.
        </p>
      ) : null}
    </>
  );
}
