import { useStore } from 'zustand';
import { askedClaim } from '../../app/course/asked-claim.ts';
import { useAppState } from '../kit/hooks/page.ts';

/** A lesson's step shows the facts but does not name the claim, so this line does. */
export function AskedClaim({ className }: { readonly className: string | undefined }) {
  const lesson = useAppState((state) => state.lesson);
  const text = useStore(askedClaim, (claim) => (claim?.lesson === lesson ? claim.text : null));
  return (
    text && (
      <p className={className} role="status">
        {text}
      </p>
    )
  );
}
