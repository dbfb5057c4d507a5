import type { EmbedEvents, EmbedRequests, EmbedResponse } from './web/embed/messages.ts';

/**
 * `<redo-scope src="link">` for other people's pages: a frame with the run in it, and what the two say to each other.
 * docs/embedding.md describes it. The build makes one script of this that needs nothing else.
 */

const VERSION = 1;
/** Parameters of the frame's address that the element has as attributes. */
const PARAMETERS = ['show', 'theme', 't', 'until', 'autoplay'] as const;
/** A frame that is forbidden or out of reach says nothing, ever. */
const READY_TIMEOUT_MS = 60_000;
/** A frame is made when it is so near to the screen. */
const NEAR = '400px';

const script =
  document.currentScript ?? document.querySelector('script[src*="redo-scope.js"]') ?? undefined;
/** The folder of the page that this script came from: no other page is ever shown. */
const home = script instanceof HTMLScriptElement && script.src ? new URL('.', script.src) : null;

/** The address to show; throws a sentence where it would be another page. */
function addressOf(element: Element): string {
  if (!home) throw new Error('Load redo-scope.js with a <script src> element.');
  const { origin, pathname, hash } = new URL(element.getAttribute('src') ?? '', home);
  if (origin !== home.origin || pathname.replace(/index(\.html)?$/, '') !== home.pathname) {
    throw new Error(`src must be a link to ${home.href}`);
  }
  const params = PARAMETERS.flatMap((name) => {
    const value = element.getAttribute(name);
    return value === null ? [] : [`${name}=${encodeURIComponent(value || '1')}`];
  });
  // Of two with the same name the later counts.
  return `${home.href}#${[hash.slice(1), 'embed=1', ...params].filter(Boolean).join('&')}`;
}

const sheet = new CSSStyleSheet();
sheet.replaceSync(`
  :host { display: block; height: 480px }
  @media (max-width: 600px) { :host { height: 560px } }
  :host([hidden]) { display: none }
  iframe { display: block; width: 100%; height: 100%; border: 0 }
`);

interface Waiting {
  resolve(says: string | undefined): void;
  reject(why: Error): void;
}

class RedoScope extends HTMLElement {
  static readonly observedAttributes = ['src', ...PARAMETERS];

  readonly #root = this.attachShadow({ mode: 'open' });
  readonly #near = new IntersectionObserver(
    (entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) this.#open();
    },
    { rootMargin: NEAR },
  );
  readonly #waiting = new Map<number, Waiting>();
  #frame: HTMLIFrameElement | null = null;
  /** Commands that came before the run; null once it is there. */
  #early: (() => void)[] | null = [];
  /** Where the run is, as it says itself: the server may have sent the frame on. */
  #origin = '*';
  /** Why the frame is no longer waited for. */
  #silence = '';
  #count = 0;

  connectedCallback(): void {
    this.#root.adoptedStyleSheets = [sheet];
    addEventListener('message', this.#onMessage);
    this.#near.observe(this);
  }

  disconnectedCallback(): void {
    removeEventListener('message', this.#onMessage);
    this.#near.disconnect();
    this.#close('The element was removed from the page.');
  }

  attributeChangedCallback(name: string, before: string | null, now: string | null): void {
    if (before === now) return;
    if (name === 'theme' && this.#frame) {
      // The run goes on, and the page that it is in gets no step in its history.
      this.#frame.contentWindow?.location.replace(addressOf(this));
    } else if (this.#root.hasChildNodes()) {
      this.#close('Canceled: the element is loading another run.');
      this.#open();
    }
  }

  /** Goes to a time in microseconds or a position {timeUs, n}. */
  seek(at: unknown): Promise<unknown> {
    return this.#request('seek', { at });
  }

  play(rateUs?: unknown): Promise<unknown> {
    return this.#request('play', { rateUs });
  }

  pause(): Promise<unknown> {
    return this.#request('pause', {});
  }

  /** Does something to the cluster; comes true with a sentence that says what. */
  intervene(act: unknown): Promise<unknown> {
    return this.#request('intervene', { act });
  }

  #open(): void {
    if (this.#frame) return;
    this.#near.disconnect();
    try {
      const frame = document.createElement('iframe');
      frame.src = addressOf(this);
      frame.title = this.title || 'Redoscope';
      this.#root.replaceChildren(frame);
      this.#frame = frame;
      this.#wait(frame);
    } catch (error) {
      this.#root.textContent = `redo-scope: ${(error as Error).message}`;
    }
  }

  #wait(frame: HTMLIFrameElement): void {
    setTimeout(() => {
      if (this.#frame !== frame || !this.#early) return;
      // Behind other tabs everything takes far longer.
      if (document.hidden) return this.#wait(frame);
      this.#silence = `${home?.href} is not responding.`;
      this.#giveUp(this.#silence);
    }, READY_TIMEOUT_MS);
  }

  #giveUp(why: string): void {
    for (const { reject } of this.#waiting.values()) reject(new Error(why));
    this.#waiting.clear();
    this.#early = [];
  }

  #close(why: string): void {
    this.#giveUp(why);
    this.#silence = '';
    this.#frame = null;
    this.#root.replaceChildren();
  }

  #request<T extends keyof EmbedRequests>(type: T, payload: EmbedRequests[T]): Promise<unknown> {
    if (this.isConnected) this.#open();
    const frame = this.#frame;
    const why =
      this.#silence ||
      (!frame && (this.#root.textContent || 'The element is not attached to a page.'));
    if (why) return Promise.reject(new Error(why));
    return new Promise((resolve, reject) => {
      const id = ++this.#count;
      this.#waiting.set(id, { resolve, reject });
      const message = { redoscope: VERSION, type, id, ...payload };
      const post = (): void => {
        try {
          frame?.contentWindow?.postMessage(message, this.#origin);
        } catch (error) {
          // Not everything can be sent to another page.
          this.#onResponse({ id, problem: (error as Error).message });
        }
      };
      if (this.#early) this.#early.push(post);
      else post();
    });
  }

  readonly #onMessage = ({ source, origin, data }: MessageEvent): void => {
    if (!this.#frame || source !== this.#frame.contentWindow || data?.redoscope !== VERSION) return;
    const { redoscope: _, type, ...detail } = data;
    if (type === 'answer') {
      this.#onResponse(detail);
      return;
    }
    if (type === ('ready' satisfies keyof EmbedEvents)) {
      this.#origin = origin === 'null' ? '*' : origin;
      this.#silence = '';
      for (const post of this.#early ?? []) post();
      this.#early = null;
    }
    // As if it were pressed here, which is where slide decks listen.
    if (type === ('key' satisfies keyof EmbedEvents))
      this.dispatchEvent(
        new KeyboardEvent('keydown', { ...detail, bubbles: true, composed: true }),
      );
    this.dispatchEvent(new CustomEvent(type, { detail }));
  };

  #onResponse({ id, says, problem }: EmbedResponse & { readonly id: number }): void {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (problem === undefined) waiting?.resolve(says);
    else waiting?.reject(new Error(problem));
  }
}

// Some systems put the script beside each use of the element.
if (!customElements.get('redo-scope')) customElements.define('redo-scope', RedoScope);
