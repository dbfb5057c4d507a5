/** The notices about a link from an earlier release, for an embed or a saved page. */
import {
  REPLAY_WITH_CURRENT_ENGINE_LABEL,
  replayWithCurrentEngine,
} from '../../app/run/current-engine.ts';
import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { memoize } from '../../base/memoize.ts';
import type { LessonName } from '../../lessons/names.ts';
import { needsEngineNotice, OLDER_ENGINE_NOTICE } from '../../scenario/links/engine-notice.ts';
import { buttonClass } from '../frame/button-class.ts';
import { useSandbox } from '../kit/hooks/sandbox.ts';
import { useFollowed } from '../kit/hooks/use-followed.ts';
import styles from './embed.module.css';
import { OpenInAppLink } from './embed-chrome.tsx';

const isOlder = memoize(needsEngineNotice);

/** `lesson` is today's lesson, if the link's own is gone or has changed. */
export function LinkNotices({ lesson }: { readonly lesson?: LessonName | undefined }) {
  const { player } = useSandbox().playing;
  const hasOlderEngine = useFollowed([player], () => isOlder(player.run()));
  return (
    <div className={styles['notices']}>
      {lesson ? (
        <OpenInAppLink getLink={() => browserUrl.base() + questionFragment(lesson)}>
          Today’s lesson
        </OpenInAppLink>
      ) : null}
      {/* The notice starts closed, so that it covers nothing of a published run. */}
      {hasOlderEngine ? (
        <details>
          <summary className={styles['appLink']}>Older engine</summary>
          <div className={styles['problems']}>
            <p>{OLDER_ENGINE_NOTICE}</p>
            <button
              type="button"
              className={buttonClass('line', styles['action'])}
              onClick={() => replayWithCurrentEngine(player)}
            >
              {REPLAY_WITH_CURRENT_ENGINE_LABEL}
            </button>
          </div>
        </details>
      ) : null}
    </div>
  );
}
