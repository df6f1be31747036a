// Reads the node's stream of frames, and says why there are none. EventSource would hide the status of a refusal.

const SILENT_MILLIS = 5000;
const GIVE_UP_MILLIS = 15000;
const RETRY_MILLIS = 2000;
const SILENCE = {why: 'silent', text: 'It may be frozen or overloaded, or the network to it is cut.'};

// A URL that has a login in it cannot be fetched.
const ADDRESS = new URL('live', location.origin + location.pathname);

async function refusalOf(response) {
  const isText = (response.headers.get('Content-Type') ?? '').startsWith('text/plain');
  const text = isText ? (await response.text()).trim() : `The server answers with status ${response.status}.`;
  if ([401, 403, 429].includes(response.status)) {
    return {why: 'login', text};
  }
  return {why: response.headers.get('Annulus-Refusal') ?? 'silent', text};
}

async function readFrames(response, onFrame) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const frames = (rest + part.value).split('\n\n');
    rest = frames.pop();
    if (frames.length) {
      onFrame(JSON.parse(frames.at(-1).slice('data: '.length)));
    }
  }
}

// onFault gets {why, text}, where why is 'silent', 'login', 'viewers' or 'request'. A fault lasts until the next frame.
export async function listen(onFrame, onFault) {
  // Time of day, because other clocks stand still while a laptop sleeps.
  let frameAt = Date.now();
  let attempt = null;
  let hasFault = false;
  const report = (fault) => {
    hasFault = true;
    onFault(fault);
  };
  const watchdog = setInterval(() => {
    const now = Date.now();
    if (!hasFault && now - frameAt > SILENT_MILLIS) {
      report(SILENCE);
    }
    if (now - Math.max(frameAt, attempt.at) > GIVE_UP_MILLIS) {
      attempt.control.abort();
      report(SILENCE);
    }
  }, 500);
  for (;;) {
    attempt = {at: Date.now(), control: new AbortController()};
    try {
      const response = await fetch(ADDRESS, {cache: 'no-store', signal: attempt.control.signal});
      if (response.ok) {
        await readFrames(response, (frame) => {
          frameAt = Date.now();
          hasFault = false;
          onFrame(frame);
        });
      } else {
        const refusal = await refusalOf(response);
        report(refusal);
        // Further attempts with a wrong password would get this address blocked.
        if (refusal.why === 'login') {
          clearInterval(watchdog);
          return;
        }
      }
    } catch (error) {
      if (!attempt.control.signal.aborted) {
        attempt.control.abort();
        report({why: 'silent', text: `It may be down, or the network to it is cut (${error.message}).`});
      }
    }
    // The node ends each stream after some minutes, and the next one begins at once.
    if (hasFault || frameAt < attempt.at) {
      await new Promise((resume) => setTimeout(resume, RETRY_MILLIS));
    }
  }
}
