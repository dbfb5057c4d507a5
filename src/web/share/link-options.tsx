import type { LinkIncludeFlags } from '../../app/url/link-sync.ts';
import { usePage, useRunSummary } from '../kit/hooks/page.ts';
import { CheckboxGroupRow, SelectRow, TextInputRow } from './form-rows.tsx';
import { LinkContents } from './link-contents.tsx';
import { describeScreen, type LinkStart } from './link-description.ts';
import styles from './share.module.css';

const START_OPTIONS: readonly (readonly [LinkStart, string])[] = [
  ['paused', 'at this moment, paused'],
  ['playing', 'at this moment, playing'],
  ['beginning', 'from the beginning'],
];

const INCLUDE_OPTIONS: readonly (readonly [keyof LinkIncludeFlags, string])[] = [
  ['view', 'view and selection'],
  ['rate', 'speed'],
  ['theme', 'theme'],
];

export interface LinkExtras extends LinkIncludeFlags {
  readonly title: string;
}

const MAX_TITLE_LENGTH = 60;

interface LinkOptionsProps {
  readonly link: string;
  readonly start: LinkStart;
  readonly extras: LinkExtras;
  onChange(extras: LinkExtras): void;
  onStartChange(start: LinkStart): void;
}

/** Lets the user choose what the link includes besides the run. */
function LinkExtrasRows({ link, start, extras, onChange }: LinkOptionsProps) {
  const { player } = usePage();
  const at = useRunSummary((summary) => summary.position);
  const title = extras.title.trim();
  return (
    <>
      <TextInputRow
        label="Title"
        placeholder="none"
        maxLength={MAX_TITLE_LENGTH}
        value={extras.title}
        onChange={(text) => onChange({ ...extras, title: text })}
      />
      <CheckboxGroupRow
        label="Include"
        options={INCLUDE_OPTIONS}
        selected={extras}
        emptyText="only the run"
        onChange={(include) => onChange({ ...extras, ...include })}
      >
        <LinkContents
          link={link}
          run={player.run()}
          title={title}
          at={start === 'beginning' ? null : at}
          extras={INCLUDE_OPTIONS.filter(([part]) => extras[part]).map(([, label]) => label)}
        />
      </CheckboxGroupRow>
    </>
  );
}

/** The link's start and extras. A short link cannot hold any extras. */
export function LinkOptions(props: LinkOptionsProps) {
  const { start, onStartChange } = props;
  const page = usePage();
  if (page.practice.current() || page.lessons.log.editor()) return null;
  const screenOption = ['screen', describeScreen(page.app)] as const;
  const options = page.questions.shortUrlHash() ? [screenOption, ...START_OPTIONS] : START_OPTIONS;
  return (
    <div className={styles['options']}>
      <SelectRow label="Opens" options={options} selected={start} onChange={onStartChange} />
      {start === 'screen' ? null : <LinkExtrasRows {...props} />}
    </div>
  );
}
