//! Which TLS certificates the cluster keeps, and how their keys are sealed again.

use booking::command::{CertificateChange, ChangeCertificate};
use booking::finance::merchants::Sealed;
use booking::operations::certificates::{IssuedCertificate, OrderFailure};
use booking::state::invariants;
use booking::{Command, limits};

use crate::fixture::Fixture;

fn change(fixture: &mut Fixture, domain: &str, change: CertificateChange) {
    let command = ChangeCertificate { domain: domain.into(), directory: "ca".into(), change };
    fixture.must(Command::ChangeCertificate(command.into()));
    assert_eq!(invariants::check(&fixture.state), [""; 0]);
}

fn issued(key: u8) -> CertificateChange {
    CertificateChange::Issued(IssuedCertificate { chain: "pem".into(), key: Sealed([key].into()) })
}

fn failed() -> CertificateChange {
    let (reason, remedy) = ("no route".into(), "check DNS".into());
    CertificateChange::Failed(OrderFailure { at_ms: 1, reason, remedy, count: 1, allowance_full_at_ms: 2 })
}

fn domains(fixture: &Fixture) -> Vec<&str> {
    fixture.state.certificates().iter().map(|entry| &*entry.domain).collect()
}

#[test]
fn a_failed_renewal_keeps_the_certificate_and_a_new_one_ends_the_failure() {
    let mut fixture = Fixture::new();
    for (step, expected) in [(issued(1), (true, false)), (failed(), (true, true)), (issued(2), (true, false))] {
        change(&mut fixture, "a", step);
        let entry = fixture.state.certificate("a", "ca").unwrap();
        assert_eq!((entry.issued.is_some(), entry.failure.is_some()), expected);
    }
    assert_eq!(fixture.state.certificate("a", "another ca"), None);
}

#[test]
fn mistyped_domains_do_not_push_out_a_certificate() {
    let mut fixture = Fixture::new();
    change(&mut fixture, "a", issued(1));
    for number in 0..2 * limits::CERTIFICATES_MAX {
        change(&mut fixture, &number.to_string(), failed());
    }
    assert_eq!(domains(&fixture), ["a", "5", "6", "7"]);
}

#[test]
fn resealing_changes_only_the_key_that_it_has_read() {
    let mut fixture = Fixture::new();
    change(&mut fixture, "a", issued(1));
    change(&mut fixture, "b", issued(1));
    for (domain, old, new) in [("a", 1, 2), ("a", 1, 3), ("unknown", 1, 4)] {
        change(
            &mut fixture,
            domain,
            CertificateChange::Reseal { old: Sealed([old].into()), new: Sealed([new].into()) },
        );
    }
    let keys = fixture.state.certificates().iter().map(|entry| entry.issued.as_ref().unwrap().key.0[0]);
    assert_eq!((domains(&fixture), keys.collect()), (vec!["a", "b"], vec![2, 1]));
}
