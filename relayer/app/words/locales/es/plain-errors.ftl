# How the web app words errors whose own sentence is for programmers.

## Texts that are too long. Their limits are in bytes, which no reader can count.

length-note = Las letras con tilde y los emojis cuentan como más de uno.
plain-why-charter-procedure-name-length = Escribe de 1 a { $limit } caracteres para el nombre de la regla de votación. { length-note }
plain-why-charter-contribution-denom-length = Escribe de 1 a { $limit } caracteres para la moneda de las aportaciones.
plain-why-charter-coin-invalid = El nombre de una moneda debe tener de 1 a { $limit } caracteres, y un importe puede ser como máximo { $max }.
plain-why-charter-admission-note-too-long = Escribe como máximo { $limit } caracteres para la nota de admisión. { length-note }
plain-why-charter-role-text-length = Un cargo necesita un nombre, y { $what } puede tener como máximo { $limit } caracteres. { length-note }
plain-why-group-name-length = Escribe de 1 a { $limit } caracteres para { $what }. { length-note }
plain-why-document-text-length = { plain-why-group-name-length }
plain-why-proposal-text-too-long = Escribe como máximo { $limit } caracteres para { $what }. { length-note }
plain-why-ballot-reason-too-long = Escribe como máximo { $limit } caracteres para el motivo. { length-note }
plain-why-role-reason-length = Escribe de 1 a { $limit } caracteres para el motivo. { length-note }
plain-why-review-concern-length = Escribe de 1 a { $limit } caracteres para una inquietud o una respuesta. { length-note }
plain-why-box-statement = Escribe como máximo { $limit } caracteres para la declaración. { length-note }
plain-detail-reason-too-long = { plain-why-ballot-reason-too-long }
plain-detail-text-too-long = { plain-why-proposal-text-too-long }
plain-detail-text-length = Escribe de 1 a { $limit } caracteres para { $what }. { length-note }
plain-detail-field-too-long = Escribe como máximo { $limit } caracteres para «{ $what }». { length-note }
plain-detail-fields-too-long = Los textos pueden tener como máximo { $limit } caracteres en total. { length-note }
plain-detail-search-too-long = Busca como máximo { $limit } caracteres. { length-note }
plain-detail-token-name-too-long = Escribe como máximo { $limit } caracteres para el nombre. { length-note }
plain-detail-alias-too-long = { plain-detail-token-name-too-long }
plain-detail-member-name-length = Escribe de 1 a { $limit } caracteres para el nombre de cada miembro. { length-note }

## Other things that are too large

plain-why-action-too-many-bytes = Esta propuesta es demasiado grande. Acórtala o divídela en varias propuestas.
plain-detail-draft-too-large = { plain-why-action-too-many-bytes }
plain-detail-event-too-large = Esto es demasiado grande para registrarlo. Acorta sus textos.
plain-detail-event-data-too-large = { plain-detail-event-too-large }
plain-detail-response-too-large = La respuesta de { $server } es demasiado grande para leerla.
plain-detail-body-too-large = El límite es de { $kilobytes } kB.
plain-detail-archive-too-large = El límite es de { $megabytes } MB.
plain-detail-unsigned-files = Tus archivos sin firmar pueden ocupar como máximo { $megabytes } MB.
plain-detail-unsigned-texts = Tus textos sin firmar pueden ocupar como máximo { $megabytes } MB.

## Hashes, keys and signatures of the wrong length

plain-why-proposal-hash-length = Una huella tiene 64 caracteres, del 0 al 9 y de la a a la f.
plain-why-document-hash-length = { plain-why-proposal-hash-length }
plain-why-invitation-hash-length = { plain-why-proposal-hash-length }
plain-why-content-hash-has-32-bytes = { plain-why-proposal-hash-length }
plain-why-charter-checksum-invalid = { plain-why-proposal-hash-length }
plain-why-wallet-not-an-account = Esta dirección no es la cartera de una persona. Puede ser de un grupo o de un contrato.
plain-detail-account-length = { plain-why-wallet-not-an-account }
plain-why-signature-ethereum-length = Esta firma está incompleta o viene de una cuenta inteligente. Firma con una cuenta normal.
plain-why-signature-cosmos-length = Esta firma está incompleta o dañada. Vuelve a firmar.
plain-why-signature-passkey-malformed = { plain-why-signature-cosmos-length }
plain-why-public-key = { plain-why-signature-cosmos-length }
plain-detail-passkey-signature-malformed = { plain-why-signature-cosmos-length }
plain-detail-idempotency-key-length = Este formulario está dañado. Abre la página de nuevo y vuelve a enviarlo.

## The values of `$status` and `$what` in `detail-…` messages

detail-word-on-request = previa solicitud
detail-word-by-exchange = con un intercambio
detail-word-internal = solo sus miembros
detail-word-active = en activo
detail-word-proposed = por decidir
detail-word-approved = aprobado
detail-word-waiting = en lista de espera
detail-word-held = retenida
detail-word-recorded = por confirmar
detail-word-confirmed = confirmado
detail-word-in-use = en uso
detail-word-settled = saldado
detail-word-fulfilled = atendida
detail-word-resolved = resuelta
detail-word-cancelled = cancelada
detail-word-annulled = anulado
detail-word-past-its-deadline = fuera de plazo
detail-word-the-price = el precio
detail-word-a-step = un paso
detail-word-a-tranche = un tramo
detail-word-the-sum-of-the-tranches = la suma de los tramos
detail-word-a-requirement = un requisito
detail-word-a-skill = una habilidad
detail-word-a-choice = una opción
detail-word-an-item-of-the-agenda = un punto del orden del día
detail-word-answer = la respuesta
detail-word-description = la descripción
detail-word-members-name = el nombre del miembro
detail-word-purpose = el propósito
detail-word-receipts-name = el nombre del recibo
detail-word-reference = la referencia
detail-word-statement = la declaración
detail-word-suppliers-name = el nombre del proveedor
detail-word-text-of-the-bank-details = el texto de los datos bancarios
detail-word-the-comment = el comentario
detail-word-the-description = la descripción
detail-word-the-files-name = el nombre del archivo
detail-word-the-link = el enlace
detail-word-the-place = el lugar
detail-word-the-question = la pregunta
detail-word-the-reason = el motivo
detail-word-the-speakers-name = el nombre de quien habla
detail-word-the-text = el texto
detail-word-the-text-of-the-notes = el texto de las notas
detail-word-the-title = el título
detail-word-members-with-keys = miembros con clave
detail-word-invitations = invitaciones
detail-word-the-number-of-days-to-vote = el número de días para votar
detail-word-the-number-of-days-to-review = el número de días para revisar
detail-word-the-number-of-invited-partners = el número de socios invitados
