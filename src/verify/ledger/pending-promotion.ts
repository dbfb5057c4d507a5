import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** Follows a failover's target until it has claimed the volume. After that, it restarts in place. */
export class PendingPromotion {
  target: ActorId | null = null;
  /** When the target was chosen, or stopped after that. */
  sinceUs: Micros = 0;

  observe({ notes, timeUs }: AuroraEvent): void {
    for (const note of notes) {
      if (note.type === 'failover') {
        this.target = note.step === 'promoting' || note.step === 'launching' ? note.to : null;
        this.sinceUs = timeUs;
      } else if (note.type === 'epoch-raised') this.target = null;
      else if (note.type === 'instance' && note.state === 'down' && note.instance === this.target)
        this.sinceUs = timeUs;
    }
  }
}
