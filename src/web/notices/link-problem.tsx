import { RotateCw } from 'lucide-react';
import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { PRACTICE_NAMES } from '../../lessons/names.ts';
import { Button } from '../kit/button.tsx';
import { CopyTextButton } from '../kit/copy-details.tsx';
import { HomeLink } from '../kit/home-link.tsx';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { reloadPage } from '../offline/reload-page.ts';
import styles from './link-problem.module.css';
import { updateNeedOf } from './update-need.ts';

const UPDATE_ADVICE = {
  certain: 'Reload to get the latest version of Redoscope.',
  possible: 'The link may need a newer version of Redoscope. Reload to get the latest one.',
};

/** Explains why a link could not be opened, and offers ways to continue. */
export function LinkErrorPage() {
  const { store, links } = usePage();
  const problem = useAppState((state) => state.linkProblem);
  if (!problem) return null;
  const practice = PRACTICE_NAMES.find((name) => problem.raw.includes(`q=${name}`));
  const updateNeed = updateNeedOf(problem.raw);
  const openDefault = (): void => {
    // An empty link opens the default scenario.
    links.open('');
  };
  return (
    <main className={styles['panel']} aria-label="Link problem">
      <HomeLink />
      <h1>This link could not be opened</h1>
      <p role="alert">{problem.message}</p>
      {updateNeed ? <p className={styles['more']}>{UPDATE_ADVICE[updateNeed]}</p> : null}
      <div className="button-row">
        {updateNeed ? (
          <Button
            kind={practice ? 'plain' : 'primary'}
            icon={RotateCw}
            onClick={() => void reloadPage()}
          >
            Reload
          </Button>
        ) : null}
        {practice ? (
          <Button kind="primary" onClick={() => links.open(questionFragment(practice))}>
            Open another practice problem
          </Button>
        ) : null}
        <Button kind={updateNeed || practice ? 'plain' : 'primary'} onClick={openDefault}>
          Open the default scenario
        </Button>
        <Button onClick={() => store.getState().openDialog('raw-link')}>Show the raw data</Button>
        <CopyTextButton text={`${problem.message}\n${problem.raw}`} />
      </div>
    </main>
  );
}
