//! Unit tests of `queues::proofs`.

use api::internals::queues::proofs::Proofs;

#[test]
fn an_attack_is_noticed_and_forgotten() {
    let proofs = Proofs::default();
    (0..1_000).for_each(|nth| proofs.note_refusal(200 * nth));
    assert!(!proofs.is_under_attack(200_000), "five a second are people who make mistakes");
    (0..100_000).for_each(|_| proofs.note_refusal(200_000));
    assert!(proofs.is_under_attack(220_000) && !proofs.is_under_attack(230_000));
}
