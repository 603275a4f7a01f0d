## Subjects. They never have an amount, or say that somebody owes money.

mail-subject-vote = { $group }: vota sobre { $title }
mail-subject-closing = { $group }: última oportunidad para votar sobre { $title }
mail-subject-summary = Novedades de tus grupos, { $day }
mail-subject-task = una tarea para ti
mail-subject-stake = revisa la aportación de un miembro
mail-subject-bank-account = revisa un cambio de cuenta bancaria
mail-subject-account = tu cuenta de miembro
subject-pay-dues = tu cuenta de miembro
subject-pay-group-dues = la cuenta de miembro de tu grupo
subject-pay-share = la aportación de tu grupo a un proyecto conjunto
subject-confirm-settlement = confirma un registro de tesorería

## The text of an email

mail-money-news = { $group }: hay novedades sobre el dinero
mail-payee = Beneficiario: { $name }
mail-due-from = A pagar desde: { $day }
mail-deadline = Fecha límite: { $at }
mail-review = Esto sigue adelante salvo que tu grupo lo detenga. Si estás de acuerdo, no tienes que hacer nada.
mail-overdue = Sigue pendiente: { $task }
mail-offer = ¿Quieres recibir también correos sobre { $group }?
mail-key-gone = Ya no recibes correos sobre { $group }, porque cambió tu forma de acceso. Para reanudarlos, inicia sesión y escribe tu dirección.
mail-proposal = la propuesta { $number }
mail-footer = Las demás novedades llegan en un resumen diario. Configura tus correos:
mail-footer-daily = Configura tus correos:
mail-footer-brief = Tus correos no incluyen importes ni beneficiarios. Puedes cambiarlo:

## Settings

field-mail-details = Importes y beneficiarios
hint-mail-details = Los vería cualquier persona que pueda leer tu correo.
mail-details-on = Incluirlos en los correos
mail-details-off = No incluirlos
mail-save = Guardar
mail-saved = Tu configuración de correo se ha guardado.
mail-new-address = Si escribes una dirección nueva, le enviamos un enlace de confirmación. Los correos llegan a tu dirección actual hasta que lo abras.
mail-changing = Hemos enviado un enlace de confirmación a { $address }. Ábrelo para cambiar a esa dirección. Para cancelar el cambio, guarda tu configuración con tu dirección actual.
mail-offered = No recibes correos sobre { $groups }, así que podrías perderte una votación.
mail-proposed-by = Propuesta de { $name }.
submit-decline-mail = Dejarlo así
notice-own-partner = Esto solo incluye a { $groups }. La secretaría de cada grupo ve a sus propios miembros.
