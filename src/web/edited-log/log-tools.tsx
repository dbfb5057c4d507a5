/** The row below the caption: the choices of a problem, the replies of a recovery, or the log's size. */
import { MAX_GROUPS, MAX_RECORDS, NODES } from '../../analysis/edited-log/edited-log.ts';
import { addRecord, removeLastRecord, setGroupCount } from '../../analysis/edited-log/edits.ts';
import { answerChoices, includesSegment, NO_RECORD } from '../../lessons/edited-log/log-state.ts';
import { formatPoint, groupName } from '../../lessons/practice/log-facts.ts';
import { FrameButton } from '../frame/frame-button.tsx';
import { classNames } from '../kit/class-names.ts';
import { usePage } from '../kit/hooks/page.ts';
import { LinkButton } from '../kit/link-button.tsx';
import problemStyles from '../practice/practice.module.css';
import type { EditorProps } from './editor-props.ts';
import styles from './log.module.css';

export function LogTools(props: EditorProps) {
  const { shows, verdict, state } = props.content;
  const Tools = shows === null ? Choices : verdict ? Verdict : state.silent ? Replies : Size;
  return (
    <div className={classNames(problemStyles['answer'], styles['tools'])}>
      <Tools {...props} />
    </div>
  );
}

function AskOther({ content, editor }: EditorProps) {
  const other = content.state.asked === 'VDL' ? 'VCL' : 'VDL';
  return <LinkButton onClick={() => editor.ask(other)}>{`Ask for the ${other}`}</LinkButton>;
}

const Choices = ({ content, editor }: EditorProps) => (
  <>
    <form className={problemStyles['choices']} aria-label="Your answer">
      {answerChoices(content.log).map((choice, index) => (
        <FrameButton key={choice} onClick={() => editor.choose(index)}>
          {choice === NO_RECORD ? formatPoint(content.log, null) : choice}
        </FrameButton>
      ))}
    </form>
    <AskOther {...{ content, editor }} />
  </>
);

const VERDICTS = { right: 'right', sound: 'also right', wrong: 'wrong' };

function Verdict({ content }: EditorProps) {
  const { log, verdict } = content;
  if (!verdict) return null;
  return (
    <p id="verdict" className={problemStyles['verdict']} data-right={verdict.kind !== 'wrong'}>
      {`Your answer: ${formatPoint(log, verdict.answer)} (${VERDICTS[verdict.kind]})`}
    </p>
  );
}

const Replies = ({ content: { log, state }, editor }: EditorProps) =>
  log.groupNumbers.map((number, group) => (
    <fieldset key={number} className={styles['replies']}>
      <legend>
        {log.groupNumbers.length > 1 ? `${groupName(log, group)} replies` : 'Who replies?'}
      </legend>
      {NODES.map((node) => (
        <label key={node} translate="no">
          <input
            type="checkbox"
            checked={!includesSegment(state.silent ?? [], { group, node })}
            onChange={() => editor.toggleReply({ group, node })}
          />
          {node}
        </label>
      ))}
    </fieldset>
  ));

function Size({ content: { log }, editor }: EditorProps) {
  const { store } = usePage();
  const add = (): void =>
    log.records.length < MAX_RECORDS
      ? editor.edit(addRecord(log))
      : store.getState().toast(`A log has at most ${MAX_RECORDS} records.`, { tone: 'problem' });
  return (
    <>
      <span className={styles['hint']}>Click a record or a diamond to change it.</span>
      <LinkButton onClick={add}>Add a record</LinkButton>
      <LinkButton
        aria-disabled={log.records.length === 1}
        onClick={() => editor.edit(removeLastRecord(log))}
      >
        Remove the last
      </LinkButton>
      <label className={styles['groups']}>
        Protection groups
        <select
          value={log.groupNumbers.length}
          onChange={({ target }) => editor.edit(setGroupCount(log, Number(target.value)))}
        >
          {Array.from({ length: MAX_GROUPS }, (_, k) => k + 1).map((count) => (
            <option key={count}>{count}</option>
          ))}
        </select>
      </label>
    </>
  );
}
