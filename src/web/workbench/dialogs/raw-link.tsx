import { Button } from '../../kit/button.tsx';
import { Dialog } from '../../kit/dialog.tsx';
import { useAppState } from '../../kit/hooks/page.ts';
import { useCopyField } from '../../share/clipboard.tsx';

/** Shows the raw text of a link that could not be opened. */
export function RawLinkDialog() {
  const problem = useAppState((state) => state.linkProblem);
  const raw = problem?.raw ?? '';
  const { field, copy, isCopied } = useCopyField('Link', raw);
  return (
    <Dialog title="Raw link data">
      <p>{problem?.message}</p>
      {field}
      <div>
        <Button kind="primary" autoFocus onClick={() => void copy(raw)}>
          {isCopied ? 'Copied' : 'Copy'}
        </Button>
      </div>
    </Dialog>
  );
}
