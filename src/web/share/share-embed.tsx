import { useState } from 'react';
import { findPublicBaseUrl } from '../../scenario/files/run-page.ts';
import { isPartialLink } from '../../scenario/links/link.ts';
import {
  customElementEmbedCode,
  type EmbedCodeOptions,
  iframeEmbedCode,
  iframeUrl,
} from '../embed/embed-code.ts';
import { Button } from '../kit/button.tsx';
import { usePage } from '../kit/hooks/page.ts';
import { CopyField, useClipboard } from './clipboard.tsx';
import { DisclosureRow, SelectRow } from './form-rows.tsx';
import styles from './share.module.css';
import { LinkTooLargeNotice, type ShareLinkTabProps } from './share-link.tsx';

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

/** The Embed tab. Generates the HTML that embeds the run in an article or a slide. */
export function ShareEmbedTab({ shared }: ShareLinkTabProps) {
  const { links } = usePage();
  if (shared)
    return shared.link.ok ? (
      <EmbedForm key="tour" link={shared.link.value} isTour />
    ) : (
      <p>{shared.link.problem}</p>
    );
  const link = links.currentLink({ include: { view: false, rate: true, theme: false } });
  return isPartialLink(link) ? <LinkTooLargeNotice /> : <EmbedForm link={link} />;
}

function EmbedForm({ link, isTour }: { readonly link: string; readonly isTour?: true }) {
  const [options, setOptions] = useState<EmbedCodeOptions>({
    show: 'controls',
    theme: 'system',
    autoplay: false,
  });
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
      {isTour ? null : (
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
      )}
      <SelectRow
        label="Theme"
        options={THEMES}
        selected={options.theme}
        onChange={(theme) => setOptions({ ...options, theme })}
      />
      <DisclosureRow label="Preview">
        {/* Remount the iframe when its URL changes, because navigating it would add a browser history entry. */}
        <div className={styles['embedded']}>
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
          Only this computer can reach {location.host}. To embed this run for others, open it on a
          public Redoscope site first.
        </p>
      ) : null}
    </>
  );
}
