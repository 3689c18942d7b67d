//! Passkeys: the browser has a device sign what the node asks for, once its user has unlocked it.

/** Whether there can be any: browsers know them on pages at a name, not at a bare address. */
export const canBeUsed = 'PublicKeyCredential' in globalThis && 'parseCreationOptionsFromJSON' in PublicKeyCredential && !/^[\d.]+$|^\[/.test(location.hostname);

/** What somebody who unlocked a device gets, or nothing for whoever thought better of it. */
async function unlocked(asks: Promise<Credential | null>): Promise<Record<string, never> | undefined> {
  try {
    return ((await asks) as PublicKeyCredential | null)?.toJSON() as unknown as Record<string, never>;
  } catch (error) {
    if (error instanceof DOMException && ['NotAllowedError', 'AbortError'].includes(error.name)) return undefined;
    throw error;
  }
}

export const make = (asked: unknown) =>
  unlocked(navigator.credentials.create({ publicKey: PublicKeyCredential.parseCreationOptionsFromJSON(asked as PublicKeyCredentialCreationOptionsJSON) }));

export const sign = (asked: unknown) =>
  unlocked(navigator.credentials.get({ publicKey: PublicKeyCredential.parseRequestOptionsFromJSON(asked as PublicKeyCredentialRequestOptionsJSON) }));
