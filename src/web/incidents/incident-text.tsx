import type { ComponentProps } from 'react';
import { splitAtOperationsTerms } from '../../text/operations-terms.ts';
import { TermText } from '../kit/term-text.tsx';

/** Like `TermText`, with the operators' terms. An error message is shown as MySQL prints it. */
export function IncidentText(props: ComponentProps<typeof TermText>) {
  const [, error, message] = /^(ERROR \d+[^:]*:)(.*)/.exec(props.text) ?? [];
  if (!error) return <TermText {...props} split={splitAtOperationsTerms} />;
  return (
    <code translate="no">
      <b>{error}</b>
      {message}
    </code>
  );
}
