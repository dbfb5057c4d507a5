import { Copy, ExternalLink } from 'lucide-react';
import { browserUrl } from '../../app/url/browser-url.ts';
import type { CodeSample } from '../../lessons/incidents/incident.ts';
import { useAppState } from '../kit/hooks/page.ts';
import { Icon } from '../screen/icon.tsx';
import styles from './incident.module.css';

/** Shows the real setting behind a fix, for one tool at a time. */
export function CodePanel({ samples }: { readonly samples: readonly CodeSample[] }) {
  const toast = useAppState((state) => state.toast);
  const copy = async (code: string): Promise<void> => {
    if (await browserUrl.copyToClipboard(code)) toast('Copied');
    else toast('The code could not be copied. Select it instead.', { tone: 'problem' });
  };
  return (
    <section className={styles['code']}>
      <h3>In your code</h3>
      {samples.map(({ tool, code, note, source }, i) => (
        <details key={tool} name="code-sample" open={i === 0}>
          <summary>
            <Icon name="next" />
            {tool}
          </summary>
          <div className={styles['sample']}>
            <code translate="no">{code}</code>
            <button type="button" aria-label="Copy" title="Copy" onClick={() => void copy(code)}>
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
          {note ? <p>{note}</p> : null}
        </details>
      ))}
    </section>
  );
}
