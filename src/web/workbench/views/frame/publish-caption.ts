import { useEffect, useRef } from 'react';
import type { ViewAction, ViewLead } from '../../../../app/store/ui-state.ts';
import { usePage } from '../../../kit/hooks/page.ts';

interface PublishCaptionProps {
  /** Without a text, the cluster's caption stays. */
  readonly text: string | undefined;
  readonly action: ViewAction | null;
  readonly lead?: ViewLead;
  readonly isTransient?: boolean;
}

/** Shows a view's caption and suggested action while this component is mounted. */
export function PublishCaption(props: PublishCaptionProps): null {
  const { setViewCaption } = usePage().store.getState();
  const latest = useRef(props);
  latest.current = props;
  // biome-ignore lint/correctness/useExhaustiveDependencies: only new words are published, and their actions stay current through the ref.
  useEffect(() => {
    const { text, action, lead, isTransient } = props;
    const current = ({ label }: ViewAction): ViewAction => ({
      label,
      run() {
        const now = latest.current;
        [now.action, now.lead?.main, ...(now.lead?.actions ?? [])]
          .find((each) => each?.label === label)
          ?.run();
      },
    });
    setViewCaption({
      text,
      isTransient,
      action: action && current(action),
      lead: lead && {
        ...lead,
        main: lead.main && current(lead.main),
        actions: lead.actions.map(current),
      },
    });
  }, [setViewCaption, JSON.stringify(props)]);
  useEffect(() => () => setViewCaption(null), [setViewCaption]);
  return null;
}
