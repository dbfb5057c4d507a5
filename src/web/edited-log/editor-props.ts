import type { LogEditor } from '../../app/edited-log/log-editor.ts';
import type { LogContent } from '../../lessons/edited-log/log-content.ts';

export interface EditorProps {
  readonly content: LogContent;
  readonly editor: LogEditor;
}
