import { type FormEvent, useId, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../button.tsx';
import { usePage } from '../hooks/page.ts';
import { Modal } from '../modal.tsx';
import { type EncodingQuestion, encodingQuestion } from './ask-encoding.ts';
import styles from './encoding-dialog.module.css';

/** What Excel writes as "CSV" in Western Europe and the Americas. */
const PRESELECTED = 'Windows-1252';

const ENCODINGS = [
  ['Western European', PRESELECTED, 'ISO-8859-15', 'Macintosh'],
  ['Central European', 'Windows-1250', 'ISO-8859-2'],
  ['Cyrillic', 'Windows-1251', 'KOI8-R', 'KOI8-U', 'IBM866'],
  ['Greek', 'Windows-1253'],
  ['Turkish', 'Windows-1254'],
  ['Hebrew', 'Windows-1255'],
  ['Arabic', 'Windows-1256'],
  ['Baltic', 'Windows-1257'],
  ['Vietnamese', 'Windows-1258'],
  ['Thai', 'Windows-874'],
  ['Japanese', 'Shift_JIS', 'EUC-JP'],
  ['Korean', 'EUC-KR'],
  ['Simplified Chinese', 'GB18030'],
  ['Traditional Chinese', 'Big5'],
] as const;

const SAMPLE_CHARS_BEFORE = 40;
const SAMPLE_CHARS_AFTER = 80;

/** Returns the first line that has more than ASCII, shortened around that place. */
function findSample(text: string): string {
  const at = Math.max(0, text.search(/\P{ASCII}/u));
  const before = text.slice(Math.max(0, at - SAMPLE_CHARS_BEFORE), at).replace(/^.*[\r\n]/s, '');
  return before + text.slice(at, at + SAMPLE_CHARS_AFTER).replace(/[\r\n].*/s, '');
}

function EncodingForm({ fileName, problem, decode, answer }: EncodingQuestion) {
  const [encoding, setEncoding] = useState<string>(PRESELECTED);
  const decoded = useMemo(() => decode(encoding), [decode, encoding]);
  const [problemId, sampleId] = [useId(), useId()];
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (decoded.ok) answer(encoding);
  };
  return (
    <form onSubmit={submit}>
      <p id={problemId}>
        <b translate="no">{fileName}</b>. {problem}
      </p>
      <label>
        Encoding
        <select value={encoding} onChange={({ target }) => setEncoding(target.value)}>
          {ENCODINGS.flatMap(([script, ...names]) =>
            names.map((name) => <option key={name} value={name}>{`${script} (${name})`}</option>),
          )}
        </select>
      </label>
      <div id={sampleId} role="status">
        {decoded.ok ? (
          <>
            Check that this line reads correctly:
            <samp translate="no" dir="auto">
              {findSample(decoded.value)}
            </samp>
          </>
        ) : (
          <p>{decoded.problem}</p>
        )}
      </div>
      <Button
        kind="primary"
        isSubmit
        disabled={!decoded.ok}
        aria-describedby={`${problemId} ${sampleId}`}
      >
        Open
      </Button>
    </form>
  );
}

export function EncodingDialog() {
  const { store } = usePage();
  const question = useStore(encodingQuestion);
  const close = (): void => store.getState().openDialog(null);
  return question ? (
    <Modal className={styles['body']} title="Which encoding is this file in?" onClose={close}>
      <EncodingForm key={question.fileName} {...question} />
    </Modal>
  ) : null;
}
