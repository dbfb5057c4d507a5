let scriptUrl: string | undefined;

/** Runs the page's own script in a classic worker. Chrome refuses a module worker in a local file. */
export function spawnWorker(): Worker {
  const script = document.querySelector('script#code')?.textContent ?? '';
  scriptUrl ??= URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
  return new Worker(scriptUrl);
}
