//! Unit tests of `certificate`.

use std::fs;
use std::sync::Arc;

use api::internals::certificate::{Certificate, TlsFiles};

#[test]
fn files_that_cannot_be_used_change_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let files = TlsFiles { cert: folder.path().join("cert.pem"), key: folder.path().join("key.pem") };
    let make = || rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
    let (one, other) = (make(), make());
    fs::write(&files.cert, one.cert.pem()).unwrap();
    assert!(files.check().is_err(), "there is no key yet");
    fs::write(&files.key, one.signing_key.serialize_pem()).unwrap();
    let certificate = Certificate::read(files.clone()).unwrap();
    let shown = || Arc::as_ptr(certificate.acceptor().config());
    let before = shown();
    for broken in [other.cert.pem(), "nonsense".to_owned(), String::new()] {
        fs::write(&files.cert, broken).unwrap();
        assert!(certificate.renew().is_err());
        assert_eq!(shown(), before);
    }
    fs::write(&files.cert, other.cert.pem()).unwrap();
    fs::write(&files.key, other.signing_key.serialize_pem()).unwrap();
    certificate.renew().unwrap();
    assert_ne!(shown(), before);
}
