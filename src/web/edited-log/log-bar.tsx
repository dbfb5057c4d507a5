import { useState } from 'react';
import type { LogEditor } from '../../app/edited-log/log-editor.ts';
import { BarButton, StepBar } from '../frame/step-bar.tsx';
import { useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { Icon } from '../kit/icon.tsx';
import { ExamplesDialog, TableDialog } from './log-dialogs.tsx';
import type { TableInput } from './use-table-input.ts';

export function OwnLogBar({ editor, input }: { editor: LogEditor; input: TableInput }) {
  const { headerActions } = usePage();
  const { silent, asked } = editor.state();
  const [showsExamples, setShowsExamples] = useState(false);
  return (
    <StepBar
      aria-label="Log"
      round={
        <BarButton
          place="round"
          aria-label="Undo"
          title="Undo"
          data-counts-presses
          aria-disabled={!editor.canUndo()}
          onClick={() => editor.undo()}
        >
          <Icon name="replay" />
        </BarButton>
      }
      main={{
        label: silent ? 'Undo the crash' : 'Crash the writer',
        isQuiet: Boolean(silent || asked),
        press: () => editor.setCrashed(!silent),
      }}
      others={
        <BarButton place="exit" hidden={useIsEmbedded()} onClick={headerActions.openQuestions}>
          Contents
        </BarButton>
      }
      choices={
        <>
          {' '}
          <BarButton onClick={() => editor.ask(asked ? null : 'VDL')}>
            {asked ? 'Show the answers' : 'Hide the answers'}
          </BarButton>
          <BarButton onClick={input.open}>Type a log</BarButton>
          <BarButton onClick={() => setShowsExamples(true)}>Examples</BarButton>
        </>
      }
    >
      {input.draft ? <TableDialog input={input} draft={input.draft} /> : null}
      {showsExamples ? (
        <ExamplesDialog editor={editor} onClose={() => setShowsExamples(false)} />
      ) : null}
    </StepBar>
  );
}
