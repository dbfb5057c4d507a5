import { createButton, createElement, createIcon, createSvg } from '../../graphics/host/dom.ts';
import type { CodeSample } from '../../lessons/incidents/incident.ts';
import styles from './incident-page.module.css';
import { createLink } from './operations-page.ts';

export const COPY_ICON_PATH = 'M9 9h11v11H9zM5 15H4V4h11v1';
const SOURCE_ICON_PATH = 'M14 4h6v6M20 4l-9 9M18 14v6H4V6h6';

function createSample({ tool, code, note, source }: CodeSample, copy: (code: string) => void) {
  const copyButton = createButton(
    undefined,
    () => copy(code),
    createSvg('0 0 24 24', COPY_ICON_PATH),
  );
  Object.assign(copyButton, { ariaLabel: 'Copy', title: 'Copy' });
  const link = createLink(undefined, source, createSvg('0 0 24 24', SOURCE_ICON_PATH));
  Object.assign(link, { target: '_blank', rel: 'noopener noreferrer' });
  Object.assign(link, { ariaLabel: `Source for ${tool}`, title: 'Source' });
  return createElement(
    'details',
    undefined,
    createElement('summary', undefined, createIcon('next'), tool),
    createElement(
      'div',
      styles['sample'],
      createElement('code', undefined, code),
      copyButton,
      link,
    ),
    ...(note ? [createElement('p', undefined, note)] : []),
  );
}

/** Creates the "In your code" panel, which shows the real setting for one tool at a time. */
export function createCodePanel(
  samples: readonly CodeSample[],
  copy: (code: string) => void,
): HTMLElement {
  const rows = samples.map((sample) => createSample(sample, copy));
  rows.forEach((row, i) => {
    row.setAttribute('name', 'code-sample');
    row.open = i === 0;
  });
  return createElement(
    'section',
    styles['code'],
    createElement('h3', undefined, 'In your code'),
    ...rows,
  );
}
