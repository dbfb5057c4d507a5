import { Copy, Maximize2 } from 'lucide-react';
import { browserUrl } from '../../app/url/browser-url.ts';
import type { CodeSample } from '../../lessons/incidents/incident.ts';
import { IconButton } from '../kit/button.tsx';
import { useAppState } from '../kit/hooks/page.ts';
import { Icon } from '../kit/icon.tsx';
import { Modal } from '../kit/modal.tsx';
import { useChosenTool } from './chosen-sample.ts';
import styles from './code-panel.module.css';
import dialogStyles from './incident-dialog.module.css';

const describeTesting = ({ runWith }: CodeSample): string =>
  runWith ? `Run with ${runWith} in our tests` : 'Checked against documentation only';

/** The note comes first, so that a long sample cannot push a warning out of view. */
function SampleText({ sample: { note, code } }: { readonly sample: CodeSample }) {
  return (
    <>
      {note ? <p>{note}</p> : null}
      <code translate="no">{code}</code>
    </>
  );
}

export function CodeDialog({ sample, onClose }: { readonly sample: CodeSample; onClose(): void }) {
  const subtitle = `${sample.tool}. ${describeTesting(sample)}.`;
  return (
    <Modal
      className={dialogStyles['body']}
      title="Code sample"
      subtitle={subtitle}
      label="Code"
      onClose={onClose}
    >
      <SampleText sample={sample} />
    </Modal>
  );
}

interface CodePanelProps {
  readonly samples: readonly CodeSample[];
  onExpand(sample: CodeSample): void;
}

/** Shows the real code behind a fix, for one tool at a time, and says whether it has been run. */
export function CodePanel({ samples, onExpand }: CodePanelProps) {
  const toast = useAppState((state) => state.toast);
  const sample =
    useChosenTool(({ tool }) => samples.find((each) => each.tool === tool)) ?? samples[0];
  if (!sample) return null;
  const { tool, code, source } = sample;
  const copy = async (): Promise<void> => {
    if (await browserUrl.copyToClipboard(code)) toast('Copied');
    else toast('The code could not be copied. Select it instead.', { tone: 'problem' });
  };
  return (
    <section className={styles['code']} aria-labelledby="code-title">
      <div className={styles['head']}>
        <h3 id="code-title">In your code</h3>
        <p aria-live="polite">{describeTesting(sample)}</p>
      </div>
      <div className={styles['tools']}>
        {samples.length > 1 ? (
          <select
            aria-label="Sample"
            value={tool}
            onChange={({ target }) => useChosenTool.setState({ tool: target.value })}
          >
            {samples.map((each) => (
              <option key={each.tool} value={each.tool}>
                {each.tool}
              </option>
            ))}
          </select>
        ) : (
          <span>{tool}</span>
        )}
        <IconButton label="Copy" icon={Copy} onClick={() => void copy()} />
        <IconButton
          label="Expand"
          icon={Maximize2}
          aria-haspopup="dialog"
          onClick={() => onExpand(sample)}
        />
        <a
          className="button"
          href={source}
          target="_blank"
          rel="noopener noreferrer"
          aria-label={`Source for ${tool}`}
          title="Source"
        >
          <Icon name="external" />
        </a>
      </div>
      {/* The keyboard must be able to scroll a long sample. The key resets the scroll position. */}
      <section key={tool} className={styles['sample']} tabIndex={0} aria-label={tool}>
        <SampleText sample={sample} />
      </section>
    </section>
  );
}
