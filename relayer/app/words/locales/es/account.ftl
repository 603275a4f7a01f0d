## Signing in

sign-in-lead = Inicia sesión para votar, comentar y ver qué tienes pendiente.
sign-in-invited = Te han invitado a { $group }
sign-in-passkey-about = Una llave de acceso usa tu huella, tu cara o el bloqueo de pantalla. No hay contraseña ni nada que instalar.
sign-in-confirm = Esa llave de acceso aún no es de ningún miembro. Inicia sesión otra vez para confirmarla, o elige otra llave.
sign-in-no-script = Activa JavaScript y recarga esta página para usar una llave de acceso o abrir un grupo solo para miembros. Sin JavaScript, solo puedes participar en un grupo público: escribe tu dirección en «Tengo una cartera de criptomonedas».
sign-in-crypto = Tengo una cartera de criptomonedas
sign-in-lost = ¿Has perdido tu dispositivo?
sign-in-lost-backup = Si tu llave de acceso está sincronizada, o añadiste una de respaldo, inicia sesión con ella en otro dispositivo.
sign-in-lost-recovery = Si no, usa tu código de recuperación o pide a otros miembros que te dejen volver a entrar.
sign-in-trust = ¿Quién puede usar mi llave de acceso?
sign-in-continue = Continuar
sign-in-other = Iniciar sesión con otra forma de acceso
signed-in = Has iniciado sesión.
signed-in-as = Has iniciado sesión como { $name }.
submit-connect = Iniciar sesión
sign-out = Cerrar sesión
wallet-no-challenge = No hemos podido empezar el inicio de sesión. Comprueba tu conexión y vuelve a intentarlo.
problem-challenge-expired = Ese inicio de sesión ha caducado o ya se ha usado. Vuelve a intentarlo.
problem-other-origin = Tu llave de acceso se ha usado en una dirección distinta de la de este sitio. Inicia sesión en esta dirección:
problem-unsent = No has iniciado sesión, así que no se ha enviado nada. Guardamos lo que escribiste durante una hora. Inicia sesión para continuar.
unsent-restored = Hemos rellenado lo que escribiste antes de iniciar sesión. Todavía no se ha enviado. Vuelve a indicar cualquier voto, código o dato bancario, y comprueba el archivo adjunto si lo hay.
unsent-not-restored = El formulario que usaste antes de iniciar sesión no se envió y ya no está en esta página. Puedes copiar de aquí lo que escribiste.
session-ended = Tu sesión ha terminado. Inicia sesión para ver tus grupos y las votaciones que tengas pendientes.
sign-in-forget = Olvidarme en este dispositivo

## Voting cards

card-use = Entrar con una tarjeta de voto
card-create = Imprimir una tarjeta de voto en su lugar
card-sign = Firmar con mi tarjeta de voto
card-heading = Muestra tu tarjeta de voto
card-scan = Escanear con la cámara
card-aim = Pon el código cuadrado de la tarjeta delante de la cámara.
card-no-camera = La cámara no está disponible. Escribe el código.
card-code = O escribe el código de la tarjeta
card-code-hint = Son 30 letras y cifras. Los espacios y las mayúsculas no importan. Este dispositivo no lo guarda.
card-continue = Usar esta tarjeta
card-cancel = Cancelar
card-cancelled = No se ha firmado nada. Pulsa el botón para volver a intentarlo.
card-mistyped = Ese código tiene un error. Compáralo con tu tarjeta, grupo por grupo.
card-other = Esa tarjeta es de otra persona. Usa la tuya o cierra antes la sesión.
card-tracking = Para comprobar tu papeleta más tarde, apunta su código de seguimiento:
card-title = Tarjeta de voto
card-how = Abre { $site }, elige «Entrar con una tarjeta de voto» y escanea o escribe este código.
card-guard = Guarda esta tarjeta como la llave de tu casa. Quien la tenga, o tenga una foto de ella, puede votar en tu nombre. Nadie puede volver a imprimirla. Si la pierdes, elige «¿Has perdido tu dispositivo?» al iniciar sesión.
card-print = Imprimir en papel
card-printed = Ya la tengo en papel
card-check = Ahora comprueba tu tarjeta nueva
card-not-this = Esa es otra tarjeta. Usa la que acabas de imprimir.
card-session = Has entrado con una tarjeta de voto. Por tu seguridad, la sesión solo dura unos minutos.
card-finish = Terminar y cerrar sesión
backup-lead-card = Tu tarjeta de voto es tu única llave, así que guárdala bien. Prepara ahora una de estas opciones para poder volver a entrar si la pierdes.
problem-card-unknown = Ningún miembro de este sitio tiene esa tarjeta de voto. Puede que se haya sustituido. Si te estabas uniendo, vuelve a abrir tu invitación.

## The account page

page-account = Tu cuenta
account-no-groups = Aún no eres miembro de ningún grupo. Pide una invitación a un miembro.
account-member-since = { $name } · alta: { $day }
account-backup = Llaves de acceso
account-backup-about = Con una llave de respaldo en otro dispositivo podrás votar si pierdes este. Al quitar una llave perdida de todos tus grupos, también se cierran sus sesiones.
account-no-backup = Sin respaldo
account-keys = { $count ->
        [one] 1 clave
       *[other] { $count } claves
    }
account-settings = Ajustes
account-technical = Verificar tu llave
account-key-about = Esta es tu clave pública o la dirección de tu cartera. No es secreta. Un grupo la necesita para añadirte o para restablecer tu acceso.
devices = Dispositivos con sesión iniciada
devices-about = Estos dispositivos iniciaron sesión con la misma clave que este. Cada sesión dura { $time }.
devices-about-renewed = Estos dispositivos iniciaron sesión con la misma clave que este. Cada sesión se cierra tras { $time } sin visitas.
device-name = { $browser } en { $system }
device-unknown = Dispositivo desconocido
device-since = Inicio de sesión: { $at }
device-current = Este dispositivo
sign-out-others = Cerrar las demás sesiones

## Tokens for scripts

page-api-tokens = Tokens para programas
api-tokens-lead = Un token permite que un programa tuyo lea un grupo igual que tú. Nunca puede votar ni firmar por ti.
api-tokens-none = No tienes ningún token.
api-tokens-own = Tus tokens
api-tokens-ending = Un token también termina si sales del grupo, si quitas de él esta llave de acceso o si tu cuenta se congela por una recuperación.
api-token-new = Nuevo token
api-token-created = Tu token está listo
api-token-once = Cópialo ahora, porque solo se muestra una vez. Guárdalo en secreto, como una contraseña.
api-token-copy = Copiar token
api-token-expires = Caduca: { $day }
field-token-name = ¿Para qué es?
hint-token-name = Por ejemplo, Informe mensual.
field-token-access = ¿Qué puede hacer?
token-access-read = Solo leer
token-access-write = Leer y hacer cambios, como publicar comentarios
field-token-days = Días hasta que caduque
submit-create-token = Crear token
problem-too-many-tokens = Tienes demasiados tokens. Revoca uno primero.
problem-token-unknown = No tienes ese token. Puede que ya se haya revocado.
problem-token-other-group = Este token es de otro grupo.
problem-token-read-only = Este token solo puede leer.
problem-session-required = Un token no puede hacer esto. Inicia sesión.

## Signing

sign-vote = Confirma tu voto
sign-action = Revisa y confirma
sign-your-vote = Tu voto
sign-another-way = Firmar de otra forma
sign-no-script = Sin JavaScript, elige «Firmar de otra forma» más abajo.
sign-own-fee = Tu cartera envía esta transacción y paga su comisión.
passkey-label = Llave de acceso
passkey-ending = Clave terminada en { $ending }

## Receipts

voted-received = Estamos contando tu voto
voted-counted = Tu voto se ha contado
voted-refused = Tu voto no se ha contado
acted-received = Ya casi está
acted-counted = Hecho
acted-refused = No se ha podido completar
you-voted-on = { $kind ->
        [abstain] Te has abstenido en { $title }.
        [stand_aside] Te has apartado en { $title }.
        [block] Has votado bloquear { $title }.
        [consent] Has dado tu consentimiento a { $title }.
        [object] Has presentado una objeción a { $title }.
        [delegated] Tu voto en { $title }: { $choice }.
       *[other] Has votado { $choice } en { $title }.
    }
member-voted-on = El voto en { $title } fue: { $choice }.
receipt-waiting = Suele tardar unos segundos. Puedes cerrar esta página.
receipt-next = Siguiente: { $subject }
receipt-verify = Verificar
