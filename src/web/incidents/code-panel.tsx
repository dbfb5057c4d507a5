import { Copy, ExternalLink } from 'lucide-react';
import { useState } from 'react';
import { browserUrl } from '../../app/url/browser-url.ts';
import type { CodeSample } from '../../lessons/incidents/incident.ts';
import { useAppState } from '../kit/hooks/page.ts';
import styles from './code-panel.module.css';

/** Shows the real code behind a fix, for one tool at a time, and says whether it has been run. */
export function CodePanel({ samples }: { readonly samples: readonly CodeSample[] }) {
  const toast = useAppState((state) => state.toast);
  const [index, setIndex] = useState(0);
  const sample = samples[index];
  if (!sample) return null;
  const { tool, code, note, source, runWith } = sample;
  const copy = async (): Promise<void> => {
    if (await browserUrl.copyToClipboard(code)) toast('Copied');
    else toast('The code could not be copied. Select it instead.', { tone: 'problem' });
  };
  return (
    <section className={styles['code']} aria-labelledby="code-title">
      <div className={styles['head']}>
        <h3 id="code-title">In your code</h3>
        <p aria-live="polite">
          {runWith ? `Run with ${runWith} in our tests` : 'Checked against documentation only'}
        </p>
      </div>
      <div className={styles['tools']}>
        {samples.length > 1 ? (
          <select
            aria-label="Sample"
            value={index}
            onChange={({ target }) => setIndex(target.selectedIndex)}
          >
            {samples.map((each, i) => (
              <option key={each.tool} value={i}>
                {each.tool}
              </option>
            ))}
          </select>
        ) : (
          <span>{tool}</span>
        )}
        <button type="button" aria-label="Copy" title="Copy" onClick={() => void copy()}>
          <Copy />
        </button>
        <a
          href={source}
          target="_blank"
          rel="noopener noreferrer"
          aria-label={`Source for ${tool}`}
          title="Source"
        >
          <ExternalLink />
        </a>
      </div>
      {/* The keyboard must be able to scroll a long sample. The key resets the scroll position. */}
      <section key={tool} className={styles['sample']} tabIndex={0} aria-label={tool}>
        <code translate="no">{code}</code>
        {note ? <p>{note}</p> : null}
      </section>
    </section>
  );
}
