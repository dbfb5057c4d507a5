import { type FormEvent, useEffect, useId, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { MAX_SEED_CHARACTERS, parseSeed } from '../../app/practice/seed.ts';
import { TASKS, tasksOf } from '../../lessons/practice/tasks.ts';
import { FrameButton } from '../frame/frame-button.tsx';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { LinkButton } from '../kit/link-button.tsx';
import styles from './practice.module.css';
import type { AttemptProps } from './practice-content.ts';

/** Says whether the problem on screen follows the student's seed, and whether they have yet to enter one. */
export function useStudentSeed() {
  const { homework } = usePage().links;
  const status = useStore(homework.state);
  const isPresenting = useAppState((state) => state.presenting);
  const isPersonal = !status?.isSubmission && homework.problemOnScreen()?.isPersonal === true;
  const seed = status?.sheet.seed ?? null;
  return { isPersonal, seed, isMissing: isPersonal && seed === null && !isPresenting };
}

interface SeedFormProps extends AttemptProps {
  readonly takesFocus: boolean;
  onClose(): void;
}

/** Sets the seed and the task. In homework, the seed applies to all of the student's own problems. */
export function SeedForm({ attempt, takesFocus, onClose }: SeedFormProps) {
  const { practice, links } = usePage();
  const student = useStudentSeed();
  const [problem, setProblem] = useState('');
  const hintId = useId();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (takesFocus) input.current?.focus();
  }, [takesFocus]);
  const tasks = student.isPersonal ? [] : tasksOf(attempt.name);
  const effect =
    links.homework.state.getState()?.current?.isPersonal === false
      ? 'Another problem does not count toward this tour’s answers.'
      : 'The same text always gives the same problem.';
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const seed = parseSeed(`${fields.get('seed')}`);
    setProblem(seed.ok ? '' : seed.problem);
    if (!seed.ok) return;
    const task = tasks.find((each) => each === fields.get('task')) ?? null;
    if (student.isPersonal) links.homework.setSeed(seed.value);
    else practice.pose(seed.value, task);
    onClose();
  };
  return (
    <form className={styles['seed']} aria-label="Seed" data-own-keys onSubmit={submit}>
      <label>
        {student.isPersonal ? 'Your student ID or name' : 'Seed'}
        <input
          ref={input}
          name="seed"
          dir="auto"
          required
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          defaultValue={student.isPersonal ? (student.seed ?? '') : attempt.seed}
          aria-invalid={problem !== ''}
          aria-describedby={hintId}
          onKeyDown={(event) => {
            if (event.key !== 'Escape') return;
            event.stopPropagation();
            onClose();
          }}
        />
      </label>
      {tasks.length > 0 ? <TaskField attempt={attempt} /> : null}
      <FrameButton type="submit" kind="filled">
        {student.isPersonal ? 'Get my problems' : 'Open problem'}
      </FrameButton>
      {student.isMissing ? (
        <LinkButton onClick={() => links.homework.setSeed(attempt.seed)}>Skip</LinkButton>
      ) : null}
      <p id={hintId} role="status" data-invalid={problem !== ''}>
        {problem || `${effect} Up to ${MAX_SEED_CHARACTERS} characters.`}
      </p>
    </form>
  );
}

const TaskField = ({ attempt: { name, task } }: AttemptProps) => (
  <label>
    Task
    <select name="task" defaultValue={task ?? ''}>
      <option value="">Chosen by the seed</option>
      {tasksOf(name).map((each) => (
        <option key={each} value={each}>
          {TASKS[each].label}
        </option>
      ))}
    </select>
  </label>
);
