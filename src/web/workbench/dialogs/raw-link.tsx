import { Button } from '../../kit/button.tsx';
import { Dialog } from '../../kit/dialog.tsx';
import { useAppState } from '../../kit/hooks/page.ts';
import { CopyField, useClipboard } from '../../share/clipboard.tsx';

/** Shows the raw text of a link that could not be opened. */
export function RawLinkDialog() {
  const problem = useAppState((state) => state.linkProblem);
  const clipboard = useClipboard();
  const raw = problem?.raw ?? '';
  return (
    <Dialog title="Raw link data">
      <p>{problem?.message}</p>
      <CopyField label="Link" value={raw} {...clipboard} />
      <div>
        <Button kind="primary" autoFocus onClick={() => void clipboard.copy(raw)}>
          {clipboard.lastCopy?.succeeded ? 'Copied' : 'Copy'}
        </Button>
      </div>
    </Dialog>
  );
}
